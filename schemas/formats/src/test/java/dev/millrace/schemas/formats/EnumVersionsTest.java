package dev.millrace.schemas.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.WarningListener;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A number that the versions of a Protobuf schema read as different values gets a warning. */
class EnumVersionsTest {

    private static final String PAYED = "S state = 1; enum S { NEW = 0; PAYED = 1; }";
    private static final String PAID = "S state = 1; enum S { NEW = 0; PAID = 1; }";

    private final List<String> warnings = new ArrayList<>();
    private final Topic topic = new Topic(ProtobufConverter::new);

    @BeforeEach
    void listen() {
        WarningListener.OF_THREAD.set((warning, log) -> warnings.add(warning.toString()));
    }

    @AfterEach
    void stopListening() {
        WarningListener.OF_THREAD.remove();
    }

    /** Reads a message whose first field is a number, or a message without any field. */
    private void read(Converter converter, String topicName, String fields, int number) {
        int id = topic.register("PROTOBUF", "syntax = 'proto3'; message Order { " + fields + " }");
        ByteBuffer record = ByteBuffer.allocate(number == 0 ? 6 : 8)
                .put((byte) 0)
                .putInt(id)
                .put((byte) 0);
        if (number != 0) {
            record.put((byte) 8).put((byte) number);
        }
        converter.toConnectData(topicName, record.array());
    }

    private void readVersions(Converter converter, String... versions) {
        for (String fields : versions) {
            read(converter, Topic.NAME, fields, 0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            S state = 1; enum S { NEW = 0; PAYED = 1; } | 1 as PAYED and PAID
            int32 state = 1;                            | 0 as 0 and NEW, 1 as 1 and PAID
            bool state = 1;                             | 0 as false and NEW, 1 as true and PAID
            """)
    void the_warning_names_the_field_and_both_values(String earlier, String values) {
        readVersions(topic.converter(), earlier, PAID);

        assertThat(warnings).singleElement().asString().contains("orders", "Order.state", values);
    }

    @Test
    void an_enum_in_a_map_of_a_nested_message_is_compared_too() {
        String fields = "Line line = 1; message Line { map<string, S> states = 1; Line next = 2; } enum S { %s = 0; }";

        readVersions(topic.converter(), fields.formatted("OLD"), fields.formatted("NEW"));

        assertThat(warnings).singleElement().asString().contains("Order.Line.States", "0 as OLD and NEW");
    }

    @Test
    void a_symbol_is_compared_with_each_earlier_version() {
        readVersions(topic.converter(), "S state = 1; enum S { NEW = 0; }", PAYED, PAID);

        assertThat(warnings).singleElement().asString().contains("1 as PAYED and PAID");
    }

    @Test
    void an_added_or_removed_symbol_gets_no_warning() {
        readVersions(topic.converter(), PAID, "S state = 1; enum S { NEW = 0; SENT = 2; }");

        assertThat(warnings).isEmpty();
    }

    @Test
    void two_topics_are_not_compared() {
        Converter converter = topic.converter();

        read(converter, Topic.NAME, PAYED, 1);
        read(converter, "refunds", PAID, 1);

        assertThat(warnings).isEmpty();
    }

    @Test
    void a_number_without_a_symbol_gets_a_warning() {
        read(topic.converter(), Topic.NAME, PAID, 2);

        assertThat(warnings).singleElement().asString().contains("Order.state", "number 2");
    }

    @Test
    void enums_that_are_read_as_numbers_get_no_warning() {
        Converter converter = topic.converter("int.for.enums=true");

        read(converter, Topic.NAME, PAYED, 1);
        read(converter, Topic.NAME, PAID, 2);

        assertThat(warnings).isEmpty();
    }
}
