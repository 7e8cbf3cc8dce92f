package dev.millrace.pipeline.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MissingTopicsTest {

    private static final Set<String> EXISTING = Set.of("orders", "foreign");
    private static final Set<String> PLANNED = Set.of("orders", "returns");
    private static final List<Topics> POSSIBLE = ShortForm.topicsOf(
            Map.of("connector.class", "io.debezium.connector.postgresql.PostgresConnector", "topic.prefix", "crm"),
            Bundled.ENDS);

    private static List<String> verdicts(Subscriber part, boolean allKnown) {
        return new MissingTopics(EXISTING, PLANNED, POSSIBLE, allKnown)
                .of(part).stream()
                        .map(finding -> (finding.fails() ? "error: " : "warning: ") + finding.text())
                        .toList();
    }

    private static String ofSink(String setting, String value) {
        return String.join("\n", verdicts(Subscriber.ofSink("table", Map.of(setting, value)), true));
    }

    private static String ofJob(String... inputs) {
        return ofJobNamed("sums", inputs);
    }

    private static String ofJobNamed(String name, String... inputs) {
        var job = Subscriber.ofJob(
                name,
                name,
                new JobTopics(
                        Set.of(inputs), List.of(), Set.of(), Set.of(), Set.of(), false, Map.of(), Set.of(), false));
        return String.join("\n", verdicts(job, true));
    }

    @Test
    void accepts_topics_that_exist_whoever_writes_them() {
        assertThat(ofSink("topics", "orders, foreign")).isEmpty();
        assertThat(ofSink("topics.regex", "for.*")).isEmpty();
    }

    @Test
    void refuses_a_misspelt_topic_and_names_the_nearest() {
        assertThat(ofSink("topics", "foreign,ordres"))
                .startsWith("error: sink table reads topic ordres, which does not exist")
                .contains("did you mean orders?");
        assertThat(ofJob("ordres")).startsWith("error: job sums reads topic ordres");
    }

    @Test
    void refuses_a_pattern_that_matches_nothing_and_names_the_written_topics() {
        assertThat(ofSink("topics.regex", "shop_.*")).startsWith("error: ").contains("the pipeline writes orders");
    }

    @Test
    void refuses_checks_that_never_start_for_an_empty_input() {
        assertThat(ofJobNamed("checks", "returns")).startsWith("error: job checks can't start without topic returns");
    }

    @Test
    void only_warns_of_the_topic_of_an_empty_input() {
        assertThat(ofSink("topics", "returns")).startsWith("warning: ");
        assertThat(ofSink("topics.regex", "ret.*")).startsWith("warning: ");
        assertThat(ofJob("returns")).startsWith("warning: ");
    }

    @Test
    void only_warns_of_topics_that_a_source_may_yet_write_under_its_prefix() {
        assertThat(ofSink("topics.regex", "crm\\..+\\.[^.]+")).startsWith("warning: ");
        assertThat(ofJob("crm.public.customers")).startsWith("warning: ");
        assertThat(ofJob("crn.public.customers")).startsWith("error: ");
    }

    @Test
    void refuses_a_job_that_an_empty_input_keeps_from_its_other_topics() {
        assertThat(ofJob("orders", "returns")).startsWith("error: job sums can't start without topic returns");
    }

    @Test
    void only_warns_when_a_job_of_another_process_may_write_the_topic() {
        assertThat(verdicts(Subscriber.ofSink("table", Map.of("topics", "sums")), false))
                .singleElement()
                .asString()
                .startsWith("warning: ");
    }

    @Test
    void does_not_take_a_reference_for_a_name() {
        assertThat(ofSink("topics", "${env:TOPIC}")).isEmpty();
        assertThat(ofSink("topics.regex", "${env:TOPIC}")).isEmpty();
    }
}
