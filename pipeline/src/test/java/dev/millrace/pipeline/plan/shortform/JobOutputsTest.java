package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.plan.OutputKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobOutputsTest {

    @TempDir
    Path folder;

    private Pipeline withSink(String sink) throws IOException {
        return Expansion.of(folder, """
                sources: {orders: {path: orders.csv}}
                jobs: {enrich: {class: Enrich}}
                sinks: {out: {%s}}
                """.formatted(sink));
    }

    private Map<String, String> config(String sink) throws IOException {
        return withSink(sink).connectors().get("job-out");
    }

    @Test
    void a_table_or_index_gets_the_results_of_a_join_without_their_keys() throws IOException {
        assertThat(config("url: 'jdbc:sqlite:a.db'"))
                .containsEntry("transforms", "key,target")
                .containsEntry("transforms.key.topics", "rich-orders");
        assertThat(config("url: 'http://es:9200'")).containsEntry("transforms.key.topics", "rich-orders");
    }

    @Test
    void a_sink_that_names_its_keys_or_reads_other_topics_keeps_them() throws IOException {
        assertThat(config("url: 'jdbc:sqlite:a.db', config: {pk.fields: id}")).doesNotContainKey("transforms.key.type");
        assertThat(config("url: 'jdbc:sqlite:a.db', from: [totals]")).doesNotContainKey("transforms.key.type");
    }

    @Test
    void a_file_gets_the_last_rows_of_a_table_whose_topic_keeps_them() throws IOException {
        Pipeline pipeline = withSink("path: out/");

        assertThat(pipeline.connectors().get("job-out"))
                .containsEntry("table.topics", "totals")
                .doesNotContainKey("transforms.key.type");
        assertThat(pipeline.topics().get("totals").config()).containsEntry("cleanup.policy", "compact");
    }

    @Test
    void results_of_a_finite_pipeline_do_not_expire_by_their_event_time() throws IOException {
        assertThat(withSink("path: out/").topics().get("rich-orders").config())
                .isEqualTo(TopicKind.ARCHIVE.config())
                .containsEntry("retention.ms", "-1");
    }

    private Pipeline alerts(String source, OutputKeys keys, String sink) throws IOException {
        var rule = new JobTopics(
                Set.of("payments"),
                List.of(),
                Set.of("alerts"),
                Set.of(),
                Set.of(),
                false,
                Map.of("alerts", keys),
                Set.of(),
                false);
        return Expansion.of(folder, """
                sources: {payments: {path: payments.csv, %s}}
                jobs: {rule: {class: Rule}}
                sinks: {out: {%s}}
                """.formatted(source, sink), Map.of("rule", rule));
    }

    @ParameterizedTest
    @ValueSource(strings = {"url: 'jdbc:sqlite:a.db'", "url: 'http://es:9200'"})
    void events_that_replace_each_other_cause_a_warning_until_the_sink_says_which_it_keeps(String sink)
            throws IOException {
        Pipeline unsaid = alerts("", OutputKeys.GIVEN, sink);
        Pipeline upserted = alerts("", OutputKeys.GIVEN, sink + ", events: upsert");
        Pipeline appended = alerts("", OutputKeys.GIVEN, sink + ", events: append");

        assertThat(unsaid.warnings())
                .singleElement()
                .asString()
                .contains("sinks.out: events of alerts", "events: append", "events: upsert");
        assertThat(upserted.warnings()).isEmpty();
        assertThat(upserted.connectors()).isEqualTo(unsaid.connectors());
        assertThat(appended.warnings()).isEmpty();
        assertThat(appended.connectors().get("job-out"))
                .containsEntry("transforms.key.topics", "alerts")
                .containsEntry("transforms.key.event.topics", "alerts");
    }

    @ParameterizedTest
    @CsvSource({
        "'', INHERITED_BY_SEVERAL, 0",
        "key: card, INHERITED, 1",
        "'key: id, mirror: true', INHERITED, 0",
        "'key: id, mirror: true', INHERITED_BY_SEVERAL, 1",
        "key: card, UNIQUE, 0",
        "key: card, TABLE, 0",
        "key: card, PARTITIONING, 0"
    })
    void only_events_whose_keys_can_repeat_cause_a_warning(String source, OutputKeys keys, int warnings)
            throws IOException {
        assertThat(alerts(source, keys, "url: 'jdbc:sqlite:a.db'").warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"path: out/", "url: 'jdbc:sqlite:a.db', config: {pk.mode: none}"})
    void a_sink_that_does_not_go_by_the_keys_has_neither_the_warning_nor_the_choice(String sink) throws IOException {
        assertThat(alerts("", OutputKeys.GIVEN, sink).warnings()).isEmpty();
        assertThatThrownBy(() -> alerts("", OutputKeys.GIVEN, sink + ", events: upsert"))
                .hasMessageContaining("sinks.out.events: is for a table or index");
    }
}
