package dev.millrace.schemas.converter;

import static dev.millrace.schemas.converter.TestTopic.order;
import static dev.millrace.schemas.converter.TestTopic.row;
import static org.apache.kafka.connect.data.Schema.INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_INT64_SCHEMA;
import static org.apache.kafka.connect.data.Schema.OPTIONAL_STRING_SCHEMA;
import static org.apache.kafka.connect.data.Schema.STRING_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class EvolutionTest {

    private final TestTopic topic = new TestTopic();

    @Test
    void an_odd_value_and_a_new_required_column_are_compatible_and_keep_their_schemas() {
        byte[] usual = topic.assertSurvives(row("n", OPTIONAL_INT64_SCHEMA, 1L));
        byte[] odd = topic.assertSurvives(row("n", OPTIONAL_STRING_SCHEMA, "n/a"));
        topic.assertSurvives(row("n", INT64_SCHEMA, 2L, "city", STRING_SCHEMA, "Bonn"));

        assertThat(topic.textOf(odd)).contains(TestTopic.json("['null','string','long']"));
        assertThat(topic.write(row("n", OPTIONAL_INT64_SCHEMA, 1L))).isEqualTo(usual);
    }

    @Test
    void an_odd_value_fits_beside_another_field_of_the_same_named_type() throws ValueException {
        Schema decimal =
                ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL).build();
        Object price = ConnectValues.toConnect(decimal, "1.50");
        topic.assertSurvives(row("net", decimal, price, "gross", decimal, price));

        topic.assertSurvives(row("net", STRING_SCHEMA, "NaN", "gross", decimal, price));
        topic.assertSurvives(row("net", decimal, price, "gross", STRING_SCHEMA, "NaN"));
    }

    @Test
    void a_refusal_names_subject_and_field_and_is_kept_for_a_while() {
        topic.registry.checksForward = true;
        topic.write(row("Order No", INT64_SCHEMA, 1L));
        Struct odd = row("Order No", STRING_SCHEMA, "n/a");
        String line = "subject orders-value refuses the schema, since field Order No is string, and long in the latest";

        assertThatThrownBy(() -> topic.write(odd)).hasMessageContaining(line);
        int calls = topic.registry.calls;
        topic.registry.checksForward = false;
        assertThatThrownBy(() -> topic.write(odd)).hasMessageContaining(line);
        assertThat(topic.registry.calls).isEqualTo(calls);

        topic.nowMs += Registration.REFUSAL_KEPT_MS;
        topic.assertSurvives(odd);
    }

    @Test
    void the_latest_version_is_written_by_name_exactly_or_not_at_all() {
        TestTopic latest = new TestTopic(
                "auto.register.schemas", "false", "use.latest.version", "true", "latest.compatibility.strict", "false");
        latest.register(
                order("{'name':'city','type':'string','default':'Bonn'},{'name':'id','type':'int','aliases':['n']}"));

        assertThat(latest.readByAvro(latest.write(row("n", INT64_SCHEMA, 7L))))
                .hasToString(TestTopic.json("{'city': 'Bonn', 'id': 7}"));
        assertThatThrownBy(() -> latest.write(row("n", INT64_SCHEMA, 1L << 40)))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("field n is beyond the range of int32");
        assertThatThrownBy(() -> latest.write(row("n", INT64_SCHEMA, 7L, "note", STRING_SCHEMA, "a")))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("field note is not in the Avro schema");
    }

    @Test
    void a_chosen_id_is_written_although_the_subject_has_a_later_version() {
        TestTopic chosen = new TestTopic("auto.register.schemas", "false", "use.schema.id", "1");
        chosen.register(order("{'name':'city','type':'string','default':'Bonn'},{'name':'n','type':'long'}"));
        chosen.register(order("{'name':'n','type':'long'}"));

        byte[] record = chosen.write(row("n", INT64_SCHEMA, 7L));

        assertThat(record).startsWith(0, 0, 0, 0, 1);
        assertThat(chosen.readByAvro(record)).hasToString(TestTopic.json("{'city': 'Bonn', 'n': 7}"));
        assertThat(chosen.registry.memory.version(TestTopic.SUBJECT, 3)).isNull();
    }

    @Test
    void a_chosen_id_that_is_missing_or_does_not_fit_is_no_bad_record() {
        TestTopic chosen = new TestTopic("auto.register.schemas", "false", "use.schema.id", "1");
        Struct row = row("n", INT64_SCHEMA, 7L);

        assertThatThrownBy(() -> chosen.write(row))
                .isExactlyInstanceOf(ConnectException.class)
                .hasCauseInstanceOf(ConfigException.class)
                .hasMessage("Topic orders: the registry lacks schema 1: correct use.schema.id");

        chosen.register(order("{'name':'n','type':'int'}"));
        chosen.nowMs += Registration.REFUSAL_KEPT_MS;
        assertThatThrownBy(() -> chosen.write(row))
                .isExactlyInstanceOf(ConnectException.class)
                .hasMessageContainingAll("schema 1 can't read the schema of the value", "id.compatibility.strict");
    }

    @Test
    void a_sink_can_read_older_records_with_the_latest_version() {
        byte[] older = topic.write(row("n", INT64_SCHEMA, 7L, "gone", STRING_SCHEMA, "a"));
        Struct newer = row("n", INT64_SCHEMA, 7L, "city", OPTIONAL_STRING_SCHEMA, null);
        topic.write(newer);

        assertThat(topic.converter("use.latest.version", "true")
                        .toConnectData(TestTopic.NAME, older)
                        .value())
                .isEqualTo(newer);
    }
}
