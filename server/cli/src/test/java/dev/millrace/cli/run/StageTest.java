package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.graph.JobTopics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StageTest {

    private static final Set<String> NONE = Set.of();
    private static final Map<String, Set<String>> SOURCES =
            Map.of("orders", Set.of("orders"), "customers", Set.of("customers"), "unknown", NONE);

    private static JobTopics job(Set<String> inputs, Set<String> tables, String output) {
        return new JobTopics(inputs, List.of(), Set.of(output), tables, NONE, false);
    }

    @Test
    void a_run_without_tables_and_held_results_has_no_further_stage() {
        assertThat(Stage.plan(SOURCES, Map.of("copy", job(Set.of("orders"), NONE, "copies")), NONE))
                .isEmpty();
    }

    @Test
    void a_join_and_the_sources_of_its_streams_start_after_the_other_sources() {
        var jobs = Map.of("sales", job(Set.of("orders", "customers"), Set.of("customers"), "sales"));

        assertThat(Stage.plan(SOURCES, jobs, NONE)).containsExactly(new Stage(Set.of("orders"), Set.of("sales"), NONE));
    }

    @Test
    void a_windowed_join_starts_after_all_sources_and_the_jobs_upstream() {
        var jobs = Map.of(
                "paying",
                new JobTopics(Set.of("orders", "checked"), List.of(), Set.of("paid"), NONE, NONE, true),
                "checking",
                job(Set.of("payments", "customers"), Set.of("customers"), "checked"));

        assertThat(Stage.plan(SOURCES, jobs, Set.of("paying")))
                .containsExactly(
                        new Stage(Set.of("orders"), Set.of("checking"), NONE),
                        new Stage(NONE, Set.of("paying"), NONE),
                        new Stage(NONE, NONE, Set.of("paying")));
    }

    @Test
    void a_join_starts_after_the_end_of_the_job_that_writes_its_table() {
        var jobs = Map.of(
                "sales", job(Set.of("orders", "clean"), Set.of("clean"), "sales"),
                "cleaning", job(Set.of("customers"), NONE, "clean"));

        assertThat(Stage.plan(SOURCES, jobs, jobs.keySet()))
                .containsExactly(
                        new Stage(Set.of("orders"), Set.of("cleaning"), NONE),
                        new Stage(NONE, NONE, Set.of("cleaning")),
                        new Stage(NONE, Set.of("sales"), NONE),
                        new Stage(NONE, NONE, Set.of("sales")));
    }
}
