package dev.millrace.connect.worker.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
            "consumer.override.max.poll.records",
            "transforms.unwrap.plugin.version",
            "transforms.unwrap.add.fields",
            "transforms.route.plugin.version",
            "transforms.route.regex");

    private static final UnknownSettings CHECK = new UnknownSettings(KNOWN, OWN, "transforms.route."::equals);

    private static UnknownSettings.Remark remark(String setting) {
        return CHECK.in(Map.of(setting, "y")).get(setting);
    }

    private static List<String> in(String setting) {
        return CHECK.in(Map.of("name", "x", "insert.mode", "upsert", setting, "y")).values().stream()
                .map(UnknownSettings.Remark::message)
                .toList();
    }

    @Test
    void of_a_config_that_is_right_are_none() {
        assertThat(CHECK.in(Map.of("name", "x", "batch.size", "1"))).isEmpty();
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
    void that_lack_their_last_word_get_a_warning() {
        Set<String> own = Set.of("csv.separator.char", "csv.quote.char");

        assertThat(new UnknownSettings(own, own, step -> false)
                        .in(Map.of("csv.seperator", ";"))
                        .values())
                .containsExactly(new UnknownSettings.Remark(
                        "csv.seperator is not declared by the plugin: did you mean csv.separator.char?", false));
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
    void of_a_transformation_that_may_read_more_than_it_declares_are_passed_on() {
        assertThat(remark("transforms.unwrap.replace.null.with.default"))
                .isEqualTo(new UnknownSettings.Remark(
                        "transforms.unwrap.replace.null.with.default is passed on, but the plugin does not declare it:"
                                + " check its name; the plugin has add.fields, plugin.version",
                        false));
        assertThat(remark("transforms.unwrap.add.feilds").mistake()).isTrue();
    }

    @Test
    void exclude_the_setting_that_keeps_the_nulls_of_debezium() {
        assertThat(CHECK.in(Map.of(
                        "transforms.unwrap.type", "io.debezium.transforms.ExtractNewRecordState",
                        "transforms.unwrap.replace.null.with.default", "false")))
                .doesNotContainKey("transforms.unwrap.replace.null.with.default");
    }

    @Test
    void of_another_transformation_are_mistakes_that_list_its_own_settings() {
        assertThat(remark("transforms.route.color"))
                .isEqualTo(new UnknownSettings.Remark(
                        "unknown setting transforms.route.color: remove it, or correct its name; the plugin has"
                                + " plugin.version, regex",
                        true));
    }

    @Test
    void of_the_internal_converters_are_ignored_with_a_note() {
        for (String setting : List.of("internal.key.converter.schemas.enable", "internal.value.converter")) {
            assertThat(remark(setting).message()).startsWith(setting + " is ignored");
            assertThat(remark(setting).mistake()).isFalse();
        }
    }

    @Test
    void of_a_group_of_topics_are_the_brokers_to_judge() {
        assertThat(in("topic.creation.default.retention.ms")).isEmpty();
        assertThat(in("topic.creation.defualt.partitions"))
                .containsExactly("unknown setting topic.creation.defualt.partitions: did you mean"
                        + " topic.creation.default.partitions?");
    }

    @Test
    void end_after_many_mistakes() {
        Map<String, String> config =
                IntStream.range(0, 50_000).boxed().collect(Collectors.toMap(number -> "x" + number, number -> "y"));

        assertThat(CHECK.in(config)).hasSize(UnknownSettings.MISTAKES_MAX);
    }

    @Test
    void leave_out_a_name_that_ends_with_a_word_of_the_user() {
        Set<String> own = Set.of("table.shared");

        assertThat(new UnknownSettings(own, own, _ -> true).in(Map.of("table.where.w", "a > 1")))
                .isEmpty();
    }
}
