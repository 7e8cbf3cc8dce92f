package dev.millrace.pipeline.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanTest {
    /** A row of the file. */
    public record Order(long id) {}

    /** Copies a topic. */
    public static final class Copy implements Job {
        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("orders", Order.class).to("copies");
            return builder.build();
        }
    }

    /** Counts its topologies. */
    public static final class Counted implements Job {
        static final AtomicInteger BUILDS = new AtomicInteger();

        @Override
        public Topology build(JobContext context) {
            BUILDS.incrementAndGet();
            return new Copy().build(context);
        }
    }

    @Test
    void builds_the_topology_of_a_job_once(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
        name: shop
        sources: {orders: {path: orders.csv}}
        jobs: {copy: {class: %s}}
        errors: {tolerance: all}
        """.formatted(Counted.class.getName()));

        Plan plan = Planner.plan(new DeclarationReader(List.of(), Map.of(), Map.of()).read(file), Bundled.ENDS);

        assertThat(Counted.BUILDS).hasValue(1);
        assertThat(plan.configs().get("shop-copy")).containsEntry("job.config.processing.guarantee", "exactly_once_v2");
    }

    @Test
    void the_short_form_without_a_name_is_deployed_under_that_of_its_folder(@TempDir Path parent) throws IOException {
        Path folder = Files.createDirectory(parent.resolve("shop"));
        Files.writeString(folder.resolve("pipeline.yaml"), "sources: {orders: {path: orders.csv}}");

        assertThat(Planner.plan(new DeclarationReader(List.of(), Map.of(), Map.of()).read(folder), Bundled.ENDS)
                        .declaration()
                        .name())
                .isEqualTo("shop");
    }

    @Test
    void sources_and_jobs_claim_their_topics_and_plain_connectors_claim_none(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("orders.csv"), "id\n1\n");
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                name: shop
                sources:
                  orders: {path: orders.csv}
                  all: {url: "jdbc:postgresql://db/shop"}
                  some: {url: "jdbc:postgresql://db/shop", tables: [items], topic: eu}
                jobs:
                  copy: {class: %s}
                sinks:
                  report: {url: "jdbc:sqlite:report.db"}
                connectors:
                  plain: {connector.class: CsvSourceConnector, topic: shared}
                """.formatted(Copy.class.getName()));

        Plan plan = Planner.plan(new DeclarationReader(List.of(), Map.of(), Map.of()).read(file), Bundled.ENDS);

        assertThat(plan.request("shop", true, Set.of()).connectors())
                .extracting(Wanted::name, Wanted::claims)
                .containsExactlyInAnyOrder(
                        tuple("shop-orders", List.of("orders")),
                        tuple("shop-all", List.of("all.*")),
                        tuple("shop-some", List.of("eu.items")),
                        tuple("shop-copy", List.of("copies")),
                        tuple("shop-report", List.of()),
                        tuple("plain", List.of()));
    }

    @Test
    void a_job_that_names_a_database_is_offered_its_topics(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), """
                sources:
                  orders: {url: "jdbc:postgresql://db/shop", tables: [items]}
                jobs:
                  copy: {class: %s}
                """.formatted(Copy.class.getName()));

        assertThatThrownBy(() ->
                        Planner.plan(new DeclarationReader(List.of(), Map.of(), Map.of()).read(file), Bundled.ENDS))
                .hasMessageContaining("reads the topic 'orders', which no part writes")
                .hasMessageContaining("choose among orders.items")
                .hasMessageNotContaining("did you mean 'orders'");
    }
}
