package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.pipeline.declaration.Pipeline;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorsTest {

    @TempDir
    Path folder;

    @Test
    void the_connector_of_a_mirror_that_follows_reads_once_for_each_comparison() throws IOException {
        Pipeline pipeline = Expansion.of(folder, """
        sources: {shop: {url: "jdbc:sqlite:shop.db", mirror: true, follow: true, every: 2m}}
        sinks: {out: {path: out/}}
        errors: {tolerance: all}
        """);

        assertThat(pipeline.finite()).isFalse();
        assertThat(pipeline.connectors().get("job-shop"))
                .containsEntry("mirror.enable", "true")
                .containsEntry("mirror.interval.ms", "120000")
                .containsEntry("poll.interval.ms", "-1")
                .containsEntry("topic.creation.default.cleanup.policy", "compact")
                .containsEntry("topic.creation.default.min.compaction.lag.ms", "3600000")
                .doesNotContainKey("errors.tolerance");
        assertThat(pipeline.connectors().get("job-out")).containsEntry("table.topics", "shop.*");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {orders: {path: a.csv, mirror: true, every: 1s}}                       | {}                        | is the pause of a mirror that follows
        {orders: {path: a.csv, mirror: true, follow: true, every: 30}}         | {}                        | is no pause
        {orders: {url: "jdbc:sqlite:a.db", mirror: true, cursor: at}}          | {}                        | finds changed rows without it
        {orders: {type: social, mirror: true}}                                 | {}                        | does not take it
        {orders: {path: a.csv, mirror: true}, b: {path: b.csv, topic: orders}} | {}                        | writes the same topic
        {orders: {path: a.csv, mirror: true}}                                  | {enrich: {class: Enrich}} | reads the mirror orders as a stream
        """)
    void a_mistake_is_refused(String sources, String jobs, String message) {
        assertThatThrownBy(() -> Expansion.of(
                        folder, "sources: " + sources + "\njobs: " + jobs + "\nsinks: {out: {path: out/}}\n"))
                .hasMessageContaining(message);
    }

    @Test
    void files_that_would_get_each_version_of_a_row_are_refused() {
        assertThatThrownBy(() -> Expansion.of(folder, """
        sources: {orders: {path: a.csv, mirror: true}}
        sinks: {out: {path: out/, config: {partition.field.name: country}}}
        """)).hasMessageContaining("one file for each table");
    }
}
