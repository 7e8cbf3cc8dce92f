package dev.millrace.pipeline.plan.shortform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.pipeline.declaration.Pipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
