package dev.millrace.connector.csv.sink.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.csv.sink.row.RowFormat.Quotes;
import dev.millrace.connector.storage.sink.row.Columns;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.Row;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowPrinterTest {

    private static final RowFormat FORMAT = new RowFormat(
            ',', '"', Quotes.MINIMAL, "\n", StandardCharsets.UTF_8, "", false, ZoneId.of("Europe/Berlin"));

    private static final Schema ADDRESS = SchemaBuilder.struct()
            .field("city", Schema.STRING_SCHEMA)
            .field("lines", SchemaBuilder.array(Schema.STRING_SCHEMA).build())
            .optional()
            .build();

    private static final Schema ORDER = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("price", Decimal.schema(2))
            .field("weight", Schema.FLOAT64_SCHEMA)
            .field("note", Schema.OPTIONAL_STRING_SCHEMA)
            .field("day", org.apache.kafka.connect.data.Date.SCHEMA)
            .field("time", Time.SCHEMA)
            .field("at", Timestamp.SCHEMA)
            .field("raw", Schema.BYTES_SCHEMA)
            .field("address", ADDRESS)
            .build();

    private static Struct order() {
        return new Struct(ORDER)
                .put("id", -7L)
                .put("price", new BigDecimal("-12.50"))
                .put("weight", 1.5e10)
                .put("day", new Date(0))
                .put("time", new Date(3_600_000))
                .put("at", new Date(1_709_287_200_000L))
                .put("raw", new byte[] {1, 2})
                .put("address", new Struct(ADDRESS).put("city", "Köln").put("lines", List.of("a \"b\"", "c")));
    }

    @Test
    void writes_a_struct() throws BadRowException {
        assertThat(print(new RecordColumns(List.of("value"), List.of(), false, List.of()), record(order())))
                .isEqualTo("""
                        id,price,weight,note,day,time,at,raw,address
                        -7,-12.50,15000000000,,1970-01-01,01:00:00,2024-03-01T11:00:00+01:00,AQI=,\
                        "{""city"":""Köln"",""lines"":[""a \\""b\\\"\"\"\",""c""]}"
                        """);
    }

    @Test
    void gives_nested_fields_columns_of_their_own() throws BadRowException {
        RecordColumns columns = new RecordColumns(List.of("value"), List.of(), true, List.of());
        assertThat(print(columns, record(order()))).contains("raw,address.city,address.lines\n");
        assertThat(print(columns, record(order().put("address", null)))).endsWith(",AQI=,,\n");
    }

    @Test
    void writes_chosen_fields_and_other_parts_in_the_given_order() throws BadRowException {
        RecordColumns columns = new RecordColumns(
                List.of("key", "offset", "value", "timestamp", "headers.trace", "headers", "topic", "partition"),
                List.of("address.city", "id", "missing"),
                false,
                List.of());
        assertThat(print(columns, record(order()))).isEqualTo("""
                key,offset,address.city,id,missing,timestamp,headers.trace,headers,topic,partition
                k,42,Köln,-7,,2024-03-01T11:00:00+01:00,t1,"{""trace"":""t1"",""n"":[1,2]}",orders,3
                """);
    }

    @Test
    void makes_names_distinct() throws BadRowException {
        RecordColumns columns = new RecordColumns(List.of("offset", "value"), List.of(), false, List.of());
        assertThat(print(columns, record(Map.of("offset.x", 1)))).isEqualTo("offset,offset.x\n42,1\n");
        assertThat(print(columns, record(Map.of("offset", 1)))).isEqualTo("offset,offset_2\n42,1\n");
        assertThat(cells("a", "b")).isEqualTo("a,b\n");
    }

    @Test
    void distinguishes_null_from_empty_text_and_writes_no_blank_line() throws BadRowException {
        assertThat(cells("a", null, "")).isEqualTo("a,,\"\"\n");
        assertThat(cells(FORMAT, null, null)).isEqualTo("\"\",\n");
        assertThat(cells((Object) null)).isEqualTo("\"\"\n");
        assertThat(cells(" ")).isEqualTo("\" \"\n");
    }

    @Test
    void quotes_what_another_reader_could_take_for_a_separator() throws BadRowException {
        assertThat(cells("a;b", "c\td", "e|f", "g,h", "i\nj", "k\"l", "m n"))
                .isEqualTo("\"a;b\",\"c\td\",\"e|f\",\"g,h\",\"i\nj\",\"k\"\"l\",m n\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"=1+1", "+1+1", "-1+1", "@SUM(A1)", "\t=1", "\r=1", "-cmd|' /C calc'!A0", "+49 221 1", "=", "-5%"
            })
    void keeps_a_formula_text(String formula) throws BadRowException {
        assertThat(cells(formula).strip().replace("\"", "")).isEqualTo("'" + formula);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5", "+49221123", "-1.234,56", "-1.5E+10", "-", "a=b", "'tis", "1-1"})
    void leaves_numbers_and_other_text_alone(String text) throws BadRowException {
        assertThat(cells(text)).contains(text).doesNotContain("'" + text);
    }

    @Test
    void writes_numbers_without_an_exponent() throws BadRowException {
        assertThat(cells(1e-7, 1.5e20f, new BigDecimal("1E+3"), Double.NaN, Long.MIN_VALUE))
                .isEqualTo("0.00000010,150000000000000000000,1000,NaN,-9223372036854775808\n");
        assertThatThrownBy(() -> cells(new BigDecimal("1e999999999")))
                .isInstanceOf(BadRowException.class)
                .hasMessageStartingWith("field c0 has more than 131072 digits");
    }

    @Test
    void refuses_characters_that_the_charset_lacks() throws BadRowException {
        RowFormat latin = new RowFormat(
                ';', '"', Quotes.ALL_NON_NULL, "\r\n", Charset.forName("windows-1252"), "\\N", true, ZoneId.of("UTC"));
        assertThat(cells(latin, "Köln €", 5, null)).isEqualTo("\"Köln €\";\"5\";\\N\r\n");
        assertThatThrownBy(() -> cells(latin, "ok", "日本"))
                .isInstanceOf(BadRowException.class)
                .hasMessage("field c1 has a character that windows-1252 lacks; see csv.file.charset");
        assertThat(cells("😀")).isEqualTo("😀\n");
        assertThatThrownBy(() -> cells(List.of("half \uD83D")))
                .hasMessageStartingWith("field c0 has half of a surrogate pair");
        assertThatThrownBy(() -> cells("\uDE00 half")).hasMessageStartingWith("field c0 has half of a surrogate pair");
        assertThatThrownBy(() -> cells(format("Shift_JIS", ""), "¥")).hasMessageContaining("Shift_JIS lacks");
    }

    @Test
    void writes_debeziums_types_as_their_values_also_when_it_flattens() throws Exception {
        Schema schema = SchemaBuilder.struct()
                .field("born", ConnectTypes.builder(LogicalType.DATE))
                .field("at", ConnectTypes.builder(LogicalType.LOCAL_MICRO_TIMESTAMP))
                .field("moment", ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP))
                .field("wait", ConnectTypes.builder(LogicalType.MICRO_DURATION))
                .field(
                        "amount",
                        ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build())
                .field(
                        "none",
                        ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).optional())
                .field("raw", Schema.BYTES_SCHEMA)
                .build();
        Object value = ConnectValues.toConnect(schema, """
                {"born": 7441, "at": 1709287200123456, "moment": 1709287200123456, "wait": 7200000000,
                 "amount": -12.5, "raw": "+w=="}""");

        assertThat(print(new RecordColumns(List.of("value"), List.of(), true, List.of()), record(value)))
                .isEqualTo("""
                born,at,moment,wait,amount,none,raw
                1990-05-17,2024-03-01T10:00:00.123456,2024-03-01T11:00:00.123456+01:00,PT2H,-12.5,,+w==
                """);
    }

    @Test
    void refuses_the_placeholder_for_an_unavailable_value() {
        assertThatThrownBy(() -> cells("__debezium_unavailable_value"))
                .hasMessage("field c0 " + UnavailableValue.REASON);
        assertThatThrownBy(() -> cells(Map.of("text", "__debezium_unavailable_value")))
                .hasMessage("field c0.text " + UnavailableValue.REASON);
    }

    @Test
    void refuses_two_fields_for_one_column() {
        RecordColumns columns = new RecordColumns(List.of("value"), List.of(), true, List.of());

        assertThatThrownBy(() -> print(columns, record(Map.of("a.b", 1, "a", Map.of("b", 2)))))
                .hasMessageStartingWith("field a.b has the same column as another field");
    }

    @Test
    void refuses_text_that_would_be_read_as_null() {
        assertThatThrownBy(() -> cells(format("UTF-8", "\\N"), "\\N"))
                .hasMessageEndingWith("set another csv.null.value");
    }

    @Test
    void warns_once_for_each_column_and_cause() throws BadRowException {
        List<String> warnings = new ArrayList<>();
        RowPrinter printer = new RowPrinter(FORMAT, warning -> warnings.add(warning.toString()));
        for (String text : Arrays.asList("=1", "@a", null, null)) {
            Row row = new Row();
            row.put("note", null, text);
            printer.row(row);
        }

        assertThat(warnings).hasSize(2).allMatch(warning -> warning.startsWith("Column 'note' "));
        assertThat(warnings.get(0)).contains("csv.keep.formulas=true");
        assertThat(warnings.get(1)).contains("csv.null.value");
    }

    private static RowFormat format(String charset, String nullText) {
        return new RowFormat(',', '"', Quotes.MINIMAL, "\n", Charset.forName(charset), nullText, false, FORMAT.zone());
    }

    private static String cells(Object... cells) throws BadRowException {
        return cells(FORMAT, cells);
    }

    private static String cells(RowFormat format, Object... cells) throws BadRowException {
        Row row = new Row();
        row.begin(new Columns());
        for (int i = 0; i < cells.length; i++) {
            row.put("c" + i, null, cells[i]);
        }
        return new String(new RowPrinter(format, warning -> {}).row(row), format.charset());
    }

    private static String print(RecordColumns parts, SinkRecord record) throws BadRowException {
        Columns columns = new Columns();
        Row row = new Row();
        parts.read(record, columns, row);
        RowPrinter printer = new RowPrinter(FORMAT, warning -> {});
        return new String(printer.header(columns), StandardCharsets.UTF_8)
                + new String(printer.row(row), StandardCharsets.UTF_8);
    }

    private static SinkRecord record(Object value) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("trace", "t1").addInt("n", 1).addInt("n", 2);
        return new SinkRecord(
                "orders",
                3,
                Schema.STRING_SCHEMA,
                "k",
                value instanceof Struct struct ? struct.schema() : null,
                value,
                42,
                1_709_287_200_000L,
                org.apache.kafka.common.record.TimestampType.CREATE_TIME,
                headers);
    }
}
