package dev.millrace.connect.worker.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnknownSettingsTest {

    private static final Set<String> OWN = Set.of("connection.url", "insert.mode", "batch.size");
    private static final Set<String> KNOWN = Set.of(
            "name",
            "connector.class",
            "errors.tolerance",
            "connection.url",
            "insert.mode",
            "batch.size",
            "topic.creation.default.include",
            "topic.creation.default.partitions",
            "value.converter.schemas.enable",
            "consumer.override.max.poll.records");

    private static List<String> in(String setting) {
        return List.copyOf(UnknownSettings.in(Map.of("name", "x", "insert.mode", "upsert", setting, "y"), KNOWN, OWN)
                .values());
    }

    @Test
    void of_a_config_that_is_right_are_none() {
        assertThat(UnknownSettings.in(Map.of("name", "x", "batch.size", "1"), KNOWN, OWN))
                .isEmpty();
    }

    @Test
    void that_are_nearly_right_are_told_with_the_right_name() {
        assertThat(in("insert.mod")).containsExactly("unknown setting insert.mod: did you mean insert.mode?");
        assertThat(in("errors.tolerence"))
                .containsExactly("unknown setting errors.tolerence: did you mean errors.tolerance?");
    }

    @Test
    void that_resemble_nothing_are_told_with_what_there_is() {
        assertThat(in("frobnicate.it.all"))
                .containsExactly("unknown setting frobnicate.it.all: remove it, or correct its name; the plugin has "
                        + "batch.size, connection.url, insert.mode");
    }

    @Test
    void that_begin_as_the_plugins_own_may_be_for_its_driver() {
        assertThat(in("connection.socketTimeoutSeconds")).isEmpty();
    }

    @Test
    void of_converters_and_clients_may_be_others_than_they_define() {
        assertThat(in("value.converter.schema.registry.url")).isEmpty();
        assertThat(in("consumer.override.interceptor.color")).isEmpty();
    }

    @Test
    void of_converters_and_clients_are_told_when_they_are_nearly_right() {
        assertThat(in("value.converter.schema.enable"))
                .containsExactly("unknown setting value.converter.schema.enable: did you mean"
                        + " value.converter.schemas.enable?");
        assertThat(in("consumer.override.max.pol.records"))
                .containsExactly("unknown setting consumer.override.max.pol.records: did you mean"
                        + " consumer.override.max.poll.records?");
    }

    @Test
    void of_a_group_of_topics_are_the_brokers_to_judge() {
        assertThat(in("topic.creation.default.retention.ms")).isEmpty();
        assertThat(in("topic.creation.defualt.partitions"))
                .containsExactly("unknown setting topic.creation.defualt.partitions: did you mean"
                        + " topic.creation.default.partitions?");
    }
}
