package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.SUBJECT;
import static dev.millrace.schemas.converter.TestTopic.json;
import static dev.millrace.schemas.converter.TestTopic.order;
import static dev.millrace.schemas.converter.TestTopic.record;
import static dev.millrace.schemas.converter.TestTopic.row;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.schemas.client.StoredSchema;
import dev.millrace.schemas.client.StoredSchema.Reference;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReferencesTest {

    private static final Schema PLACE =
            SchemaBuilder.struct().name("Place").field("city", STRING_SCHEMA).build();
    private static final Struct ORDER = row("from", PLACE, place("A"), "to", PLACE, place("B"));
    private static final byte[] PAYLOAD = {2, 'A', 2, 'B'};

    private final TestTopic topic = new TestTopic("auto.register.schemas", "false", "use.latest.version", "true");

    @BeforeEach
    void registerTwoVersionsOfPlace() {
        for (String field : List.of("city", "town")) {
            String place = "{'type':'record','name':'Place','fields':[{'name':'" + field + "','type':'string'}]}";
            topic.registry.memory.register("places", json(place), false);
        }
    }

    @Test
    void a_record_is_read_with_the_version_that_its_schema_refers_to() {
        assertThat(topic.read(record(registerOrder(1), PAYLOAD)).value()).isEqualTo(ORDER);
    }

    @Test
    void a_latest_version_with_a_reference_is_written() {
        int id = registerOrder(1);

        assertThat(topic.write(ORDER)).isEqualTo(record(id, PAYLOAD));
    }

    @Test
    void a_missing_reference_is_named_and_is_no_bad_record() {
        byte[] record = record(registerOrder(3), PAYLOAD);

        assertThatThrownBy(() -> topic.read(record))
                .isExactlyInstanceOf(ConnectException.class)
                .hasMessageContaining("refers to version 3 of subject places, which the registry lacks");
    }

    private int registerOrder(int placeVersion) {
        String text = json(order("{'name':'from','type':'Place'},{'name':'to','type':'Place'}"));
        return topic.registry.memory.register(
                SUBJECT, StoredSchema.AVRO, text, List.of(new Reference("places", placeVersion)));
    }

    private static Struct place(String city) {
        return new Struct(PLACE).put("city", city);
    }
}
