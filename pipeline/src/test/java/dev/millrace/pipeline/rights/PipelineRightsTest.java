package dev.millrace.pipeline.rights;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.resource.PatternType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineRightsTest {

    private static final WorkerConfig WORKER = WorkerConfig.of(
            Map.of("bootstrap.servers", "127.0.0.1:0", "group.id", "w", "exactly.once.source.support", "enabled"));

    @TempDir
    Path folder;

    private Plan plan(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("pipeline.yaml"), "name: shop\n" + text);
        return Planner.plan(new DeclarationReader(List.of(), Map.of(), Map.of()).read(file), Bundled.ENDS);
    }

    private static List<String> lines(Rights rights) {
        return rights.all().stream()
                .map(right -> right.resource().resourceType() + " "
                        + right.resource().name()
                        + (right.resource().patternType() == PatternType.PREFIXED ? "* " : " ") + right.operations())
                .toList();
    }

    @Test
    void the_copy_of_a_database_gets_the_prefix_of_its_tables() throws IOException {
        Plan plan = plan("""
                sources: {db: {url: "jdbc:sqlite:a.db"}}
                sinks: {copy: {url: "jdbc:sqlite:b.db"}}
                """);

        assertThat(lines(PipelineRights.ofParts(plan, WORKER)))
                .containsExactly(
                        "TOPIC connect-offsets [WRITE]",
                        "TOPIC db.* [READ, WRITE, CREATE, DELETE, DESCRIBE_CONFIGS, ALTER_CONFIGS]",
                        "GROUP connect-shop-copy [READ]",
                        "TRANSACTIONAL_ID w-shop-db-0 [WRITE]");
        assertThat(PipelineRights.usesRegistry(plan)).isTrue();
    }

    @Test
    void a_source_may_have_several_tasks_and_its_own_offsets() throws IOException {
        Plan plan = plan("connectors: {in: {connector.class: A, topic: a, tasks.max: 2, offsets.storage.topic: own}}");

        assertThat(lines(PipelineRights.ofParts(plan, WORKER)))
                .containsExactly(
                        "TOPIC a [WRITE, CREATE]",
                        "TOPIC own [READ, WRITE, CREATE, DESCRIBE_CONFIGS]",
                        "TRANSACTIONAL_ID w-in-* [WRITE]");
        assertThat(PipelineRights.usesRegistry(plan)).isFalse();
    }

    @Test
    void a_prefix_includes_the_topics_below_it() throws IOException {
        Plan plan = plan("""
                topics: {in-a: }
                connectors:
                  in: {connector.class: A, topic.prefix: in-}
                  out: {connector.class: B, topics: in-a, consumer.override.group.id: mine}
                """);

        assertThat(lines(PipelineRights.ofParts(plan, WORKER)))
                .contains(
                        "TOPIC in-* [WRITE, CREATE]",
                        "TOPIC in-a [READ, DELETE, DESCRIBE_CONFIGS, ALTER_CONFIGS]",
                        "GROUP mine [READ]");
    }

    @Test
    void unknown_topics_get_a_note_and_no_right() throws IOException {
        Rights rights = PipelineRights.ofParts(plan("""
                connectors:
                  in: {connector.class: A}
                  all: {connector.class: B, topics.regex: "x.*"}
                  far: {connector.class: B, topics: b, consumer.override.bootstrap.servers: "other:1"}
                """), WORKER);

        assertThat(lines(rights))
                .filteredOn(line -> line.startsWith("TOPIC"))
                .containsExactly("TOPIC connect-offsets [WRITE]");
        assertThat(String.join("\n", rights.notes()))
                .contains("source in chooses its topics", "sink all reads only", "sink far names other brokers");
    }
}
