package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import java.time.ZoneOffset;
import java.util.HexFormat;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the Avro of other writers. */
class ForeignAvroTest {

    private final TestTopic topic = new TestTopic();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'long','logicalType':'timestamp-micros'}       | 1000001        | 1970-01-01T00:00:01.000001Z
            {'type':'long','logicalType':'timestamp-nanos'}        | 1000000001     | 1970-01-01T00:00:01.000000001Z
            {'type':'long','logicalType':'local-timestamp-millis'} | 1001           | 1970-01-01T00:00:01.001
            {'type':'long','logicalType':'local-timestamp-micros'} | 1000001        | 1970-01-01T00:00:01.000001
            {'type':'long','logicalType':'time-micros'}            | 1000001        | 00:00:01.000001
            {'type':'int','logicalType':'date'}                    | -1             | 1969-12-31
            {'type':'enum','name':'E','symbols':['A','B']}         | 'B'            | B
            {'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':2} | 'ÿÿ' | -0.01
            {'type':'fixed','name':'F','size':1,'logicalType':'decimal','precision':'3','scale':'2'} | 'd' | 1.00
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | 'AAAABBCCDDEEEEEE' | 41414141-4242-4343-4444-454545454545
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | 'A\\u0000\\u0000\\u0000B\\u0000\\u0000\\u0000C\\u0000\\u0000\\u0000' | P65M66DT0.067S
            ['int','string']                                       | {'string':'a'} | {'int':null,'string':'a'}
            {'type':'record','name':'N','fields':[{'name':'next','type':['null','N']}]} | {'next':{'N':{'next':null}}} | {'next':{'next':null}}
            """)
    void a_sink_sees_the_value(String type, String value, String text) throws ValueException {
        SchemaAndValue read = topic.read(topic.writtenByAvro(type, value));

        assertThat(ValueText.plain(ZoneOffset.UTC).of(read.schema(), read.value()))
                .isEqualTo(TestTopic.json(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'double'                        | 0000       | the record ends too early
            'int'                           | 0202       | bytes follow its end
            'string'                        | feffffff0f | a length is beyond the record
            'string'                        | 02ff       | text is not UTF-8
            'boolean'                       | 02         | neither 0 nor 1
            {'type':'array','items':'null'} | feffffff0f | a count is beyond the record
            {'type':'bytes','logicalType':'decimal','scale':'two'} | 0264 | without a whole number
            ['null','int']                  | 04         | lacks the chosen entry
            """)
    void a_damaged_record_is_refused_in_one_line(String type, String payload, String symptom) {
        int id = topic.register(order("{'name':'f','type':" + type + "}"));

        assertThatThrownBy(() -> topic.read(TestTopic.record(id, HexFormat.of().parseHex(payload))))
                .isInstanceOf(DataException.class)
                .message()
                .contains(symptom)
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                                               | null    | 0261
            'int'                                                  | 'one'   | 02
            'double'                                               | 'NaN'   | 0000000000000000
            {'type':'enum','name':'E','symbols':['A']}             | null    | 00
            {'type':'enum','name':'E','symbols':['A']}             | 'B'     | 00
            {'type':'map','values':'int'}                          | [1]     | 00
            {'type':'bytes','logicalType':'decimal','precision':4} | ''      | 0201
            {'type':'string','java-class':'java.math.BigDecimal'}  | '0'     | 0231
            {'type':'record','name':'R','fields':[{'name':'n','type':'int'}]} | {} | 02
            """)
    void an_odd_default_costs_no_record(String type, String fallback, String payload) {
        int id = topic.register(order("{'name':'f','type':" + type + ",'default':" + fallback + "}"));

        Struct read = (Struct) topic.read(TestTopic.record(id, HexFormat.of().parseHex(payload)))
                .value();

        assertThat(read.getWithoutDefault("f")).isNotNull();
    }

    @Test
    void each_level_of_a_long_cycle_counts_against_the_depth() {
        String type = "['null','Order']";
        for (int level = 0; level < 150; level++) {
            type = "{'type':'record','name':'R" + level + "','fields':[{'name':'f','type':" + type + "}]}";
        }
        int id = topic.register(order("{'name':'f','type':" + type + "}"));

        assertThatThrownBy(() -> topic.read(TestTopic.record(id, HexFormat.of().parseHex("02".repeat(199) + "00"))))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("nested more than 200 levels");
    }

    @Test
    void a_decimal_beyond_all_databases_is_refused() {
        int id = topic.register("{'type':'bytes','logicalType':'decimal','precision':4}");

        assertThatThrownBy(() -> topic.read(TestTopic.record(id, new byte[100_000])))
                .hasMessageContaining("is a decimal of more than 65536 bytes");
    }
}
