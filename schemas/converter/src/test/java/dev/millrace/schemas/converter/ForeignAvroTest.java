package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.values.ValueException;
import dev.millrace.connector.values.ValueText;
import java.time.ZoneOffset;
import java.util.HexFormat;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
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
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | 'AAAABBCCDDEEEEEE' | 41414141-4242-4343-4444-454545454545
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | 'A\\u0000\\u0000\\u0000B\\u0000\\u0000\\u0000C\\u0000\\u0000\\u0000' | P65M66DT0.067S
            ['int','string']                                       | {'string':'a'} | {'int':null,'string':'a'}
            {'type':'record','name':'N','fields':[{'name':'next','type':['null','N']}]} | {'next':{'N':{'next':null}}} | {'next':'{\\'next\\':null}'}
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
}
