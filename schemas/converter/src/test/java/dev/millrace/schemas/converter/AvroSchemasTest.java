package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.json;
import static dev.millrace.schemas.converter.TestTopic.order;
import static org.apache.kafka.connect.data.Schema.INT32_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.apache.kafka.connect.data.SchemaBuilder.array;
import static org.apache.kafka.connect.data.SchemaBuilder.map;
import static org.apache.kafka.connect.data.SchemaBuilder.struct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.converter.read.RecordReader;
import dev.millrace.schemas.converter.type.MappingOptions;
import dev.millrace.schemas.converter.write.AvroSchemas;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema.Parser;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Pins the text of Avro schemas: registries find a schema by its text, and subjects outlive releases. */
class AvroSchemasTest {

    private static final String CONFLUENT = "'namespace':'io.confluent.connect.avro'";
    private static final String DECIMAL =
            "'connect.name':'org.apache.kafka.connect.data.Decimal','logicalType':'decimal'}";

    static List<Arguments> confluents() {
        Schema point = struct().field("x", INT32_SCHEMA).build();
        return List.of(
                arguments(SchemaBuilder.bool(), "'boolean'"),
                arguments(SchemaBuilder.int8(), "{'type':'int','connect.type':'int8'}"),
                arguments(SchemaBuilder.int16().optional(), "['null',{'type':'int','connect.type':'int16'}]"),
                arguments(SchemaBuilder.float32().defaultValue(9.8f), "{'type':'float','connect.default':9.8}"),
                arguments(SchemaBuilder.bytes(), "'bytes'"),
                arguments(
                        SchemaBuilder.string()
                                .name("n")
                                .version(2)
                                .doc("d")
                                .parameter("p", "v")
                                .defaultValue("x"),
                        "{'type':'string','connect.doc':'d','connect.version':2,'connect.parameters':{'p':'v'},"
                                + "'connect.default':'x','connect.name':'n'}"),
                arguments(
                        Decimal.builder(2),
                        "{'type':'bytes','scale':2,'precision':64,'connect.version':1,'connect.parameters':{'scale':'2'},"
                                + DECIMAL),
                arguments(
                        Decimal.builder(2)
                                .parameter("connect.decimal.precision", "9")
                                .defaultValue(new BigDecimal("0.65")),
                        "{'type':'bytes','scale':2,'precision':9,'connect.version':1,'connect.parameters':{'scale':'2',"
                                + "'connect.decimal.precision':'9'},'connect.default':'A'," + DECIMAL),
                arguments(
                        Date.builder(),
                        "{'type':'int','connect.version':1,'connect.name':'org.apache.kafka.connect.data.Date','logicalType':'date'}"),
                arguments(
                        Time.builder(),
                        "{'type':'int','connect.version':1,'connect.name':'org.apache.kafka.connect.data.Time','logicalType':'time-millis'}"),
                arguments(
                        Timestamp.builder(),
                        "{'type':'long','connect.version':1,'connect.name':'org.apache.kafka.connect.data.Timestamp',"
                                + "'logicalType':'timestamp-millis'}"),
                arguments(
                        ConnectTypes.builder(LogicalType.DATE).version(1),
                        "{'type':'int','connect.version':1,'connect.name':'io.debezium.time.Date'}"),
                arguments(array(OPTIONAL_STRING_SCHEMA), "{'type':'array','items':['null','string']}"),
                arguments(map(STRING_SCHEMA, INT32_SCHEMA), "{'type':'map','values':'int'}"),
                arguments(
                        map(INT32_SCHEMA, OPTIONAL_STRING_SCHEMA),
                        "{'type':'array','items':{'type':'record','name':'MapEntry'," + CONFLUENT + ",'fields':["
                                + "{'name':'key','type':'int'},{'name':'value','type':['null','string'],'default':null}]}}"),
                arguments(
                        struct().name("shop.Order")
                                .field("a", OPTIONAL_STRING_SCHEMA)
                                .field(
                                        "b",
                                        SchemaBuilder.int64()
                                                .optional()
                                                .defaultValue(7L)
                                                .build()),
                        "{'type':'record','name':'Order','namespace':'shop','fields':[{'name':'a','type':['null','string'],"
                                + "'default':null},{'name':'b','type':[{'type':'long','connect.default':7},'null'],'default':7}],"
                                + "'connect.name':'shop.Order'}"),
                arguments(
                        struct().field("a", point)
                                .field("b", point)
                                .field("c", struct().optional().build()),
                        "{'type':'record','name':'ConnectDefault'," + CONFLUENT
                                + ",'fields':[{'name':'a','type':{'type':'record',"
                                + "'name':'ConnectDefault2','fields':[{'name':'x','type':'int'}]}},{'name':'b','type':'ConnectDefault2'},"
                                + "{'name':'c','type':['null',{'type':'record','name':'ConnectDefault3','fields':[]}],'default':null}]}"),
                arguments(
                        struct().name("s.Row")
                                .field(
                                        "a",
                                        struct().name("s.P")
                                                .parameter("column", "a")
                                                .build())
                                .field(
                                        "b",
                                        struct().name("s.P")
                                                .parameter("column", "b")
                                                .build()),
                        "{'type':'record','name':'Row','namespace':'s','fields':[{'name':'a','type':{'type':'record','name':'P',"
                                + "'fields':[],'connect.parameters':{'column':'a'},'connect.name':'s.P'}},"
                                + "{'name':'b','type':'P','connect.parameters':{'column':'b'}}],'connect.name':'s.Row'}"));
    }

    static List<Arguments> beyondConfluents() {
        Schema address = struct().name("address").build();
        return List.of(
                arguments(
                        Decimal.builder(-2),
                        "{'type':'bytes','scale':0,'precision':66,'millrace.scale':-2,'connect.version':1,"
                                + "'connect.parameters':{'scale':'0'}," + DECIMAL),
                arguments(
                        Decimal.builder(127),
                        "{'type':'bytes','scale':127,'precision':191,'connect.version':1,'connect.parameters':{'scale':'127'},"
                                + DECIMAL),
                arguments(
                        Decimal.builder(5).parameter("connect.decimal.precision", "3"),
                        "{'type':'bytes','scale':5,'precision':5,'connect.version':1,'connect.parameters':{'scale':'5',"
                                + "'connect.decimal.precision':'3'}," + DECIMAL),
                arguments(
                        ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP),
                        "{'type':'long','connect.name':'io.debezium.time.MicroTimestamp','logicalType':'timestamp-micros'}"),
                arguments(
                        ConnectTypes.builder(LogicalType.LOCAL_NANO_TIMESTAMP),
                        "{'type':'long','connect.version':1,'connect.name':'io.debezium.time.NanoTimestamp',"
                                + "'logicalType':'local-timestamp-nanos'}"),
                arguments(
                        struct().name("Order")
                                .field(
                                        "f",
                                        SchemaBuilder.float64()
                                                .optional()
                                                .defaultValue(Double.NaN)
                                                .build()),
                        "{'type':'record','name':'Order','fields':[{'name':'f','type':['null',{'type':'double',"
                                + "'millrace.default':'AAAAAAAA+H8='}],'default':null}],'connect.name':'Order'}"),
                arguments(
                        struct().name("string"),
                        "{'type':'record','name':'string_','fields':[],'connect.name':'string'}"),
                arguments(
                        struct().name("my-db.2026"),
                        "{'type':'record','name':'_2026','namespace':'my_db','fields':[],'connect.name':'my-db.2026'}"),
                arguments(
                        struct().name("P").field("a", struct().name("P").build()),
                        "{'type':'record','name':'P','fields':[{'name':'a','type':{'type':'record','name':'P_2','fields':[],"
                                + "'connect.name':'P'}}],'connect.name':'P'}"),
                arguments(
                        struct().name("s.Row").field("a", address).field("b", address),
                        "{'type':'record','name':'Row','namespace':'s','fields':[{'name':'a','type':{'type':'record',"
                                + "'name':'address','namespace':'','fields':[],'connect.name':'address'}},{'name':'b','type':"
                                + "{'type':'record','name':'address','fields':[],'connect.name':'address'}}],'connect.name':'s.Row'}"));
    }

    @ParameterizedTest
    @MethodSource({"confluents", "beyondConfluents"})
    void a_connect_schema_has_this_avro_schema_and_comes_back(SchemaBuilder schema, String avro) throws ValueException {
        assertThat(AvroSchemas.of(schema.build(), options(), false).toString()).isEqualTo(json(avro));
        assertThat(RecordReader.of(new Parser().parse(json(avro)), options()).schema())
                .isEqualTo(schema.build());
    }

    @Test
    void forbidden_names_of_fields_are_readable_and_do_not_depend_on_the_order() throws ValueException {
        assertThat(avroNames(options(), "Order Date", "Größe", "2026", "名前", "a b", "a_b"))
                .containsExactly("Order_Date", "Grosse", "_2026", "u540du524d", "a_b_17063", "a_b");
        assertThat(avroNames(options(), "a_b", "a b")).containsExactly("a_b", "a_b_17063");
    }

    @Test
    void scrubbed_names_are_confluents() throws ValueException {
        assertThat(avroNames(options("scrub.invalid.names", "true"), "Order Date", "Größe", "2026"))
                .containsExactly("Order_Date", "Gr_C3_B6_C3_9Fe", "x2026");
    }

    @Test
    void without_metadata_only_avros_own_attributes_stay() throws ValueException {
        Schema schema = struct().name("Order")
                .field("n", SchemaBuilder.int8().defaultValue((byte) 1).build())
                .field("day", Date.SCHEMA)
                .build();

        assertThat(AvroSchemas.of(schema, options("connect.meta.data", "false"), false)
                        .toString())
                .isEqualTo(
                        json(
                                order(
                                        "{'name':'n','type':'int','default':1},{'name':'day','type':{'type':'int','logicalType':'date'}}")));
    }

    @Test
    void with_enhanced_support_a_schema_that_was_read_is_written_as_it_was() throws ValueException {
        var avro = new Parser()
                .parse(json(order(
                        "{'name':'state','type':{'type':'enum','name':'State','symbols':['NEW','PAID']},'default':'NEW','doc':'d'},"
                                + "{'name':'hash','type':{'type':'fixed','name':'Hash','size':2}},"
                                + "{'name':'any','type':['null','int','string'],'default':null}")));
        MappingOptions enhanced = options("enhanced.avro.schema.support", "true", "connect.meta.data", "false");

        assertThat(AvroSchemas.of(RecordReader.of(avro, enhanced).schema(), enhanced, false)
                        .toString())
                .isEqualTo(avro.toString());
    }

    private static List<String> avroNames(MappingOptions options, String... names) throws ValueException {
        SchemaBuilder struct = struct();
        List.of(names).forEach(name -> struct.field(name, INT32_SCHEMA));
        return AvroSchemas.of(struct.build(), options, false).getFields().stream()
                .map(org.apache.avro.Schema.Field::name)
                .toList();
    }

    private static MappingOptions options(String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("schema.registry.url", "mock://unused"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new AvroConverterConfig(all).mapping();
    }
}
