package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.cli.access.LoginFile;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against one server. Each test has its own connectors. */
@Tag("long")
class DeployCommandsTest {
    private static MillraceServer server;
    private static RestClient client;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) {
        server = MillraceServer.start(ServerConfig.of(
                Map.of(
                        "log.dirs",
                        data.toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "http.listeners",
                        "http://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "offsets.topic.num.partitions",
                        "1",
                        "connect.offset.storage.partitions",
                        "1",
                        "connect.status.storage.partitions",
                        "1",
                        "connect.consumer.fetch.max.wait.ms",
                        "10",
                        "connect.value.converter",
                        "org.apache.kafka.connect.storage.StringConverter"),
                Map.of()));
        client = new RestClient(server.httpAddress().orElseThrow(), LoginFile.NONE);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", server.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            assertThat(IntStream.range(0, 10)
                            .mapToObj(
                                    second -> producer.send(new ProducerRecord<>("ten", 0, second * 1000L, null, "x")))
                            .toList())
                    .allSatisfy(sent -> assertThat(sent).succeedsWithin(Patience.LIMIT));
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Runs a command in which {@code @} stands for the folder, checks its status, and returns its output. */
    private String run(int status, String command) {
        var out = new StringWriter();
        String options = (command.startsWith("lint") ? "" : " --url " + client.url())
                + (command.matches("(apply|rollback|re|offsets [sru]).*") ? " --settle 0" : "");
        String[] arguments = Stream.of((command + options).split(" "))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        int actual = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(arguments);
        assertThat(actual).as("%s: %s", command, out).isEqualTo(status);
        assertThat(out.toString()).doesNotContain("sesame");
        return out.toString();
    }

    private void declare(String name, String state, String settings) throws IOException {
        Files.writeString(
                folder.resolve(name + ".json"),
                "{'initial_state': '%s', 'connector.class': '%s', 'topics': 'ten',\n%s}"
                        .formatted(state, DeployedSink.class.getName(), settings)
                        .replace('\'', '"'));
    }

    @Test
    void a_password_is_compared_exported_and_rolled_back_without_being_shown() throws IOException {
        declare("secret", "STOPPED", "'door.code': 'sesame-1'");
        run(0, "apply @");
        assertThat(run(0, "apply @")).contains("no changes");
        declare("secret", "STOPPED", "'door.code': 'sesame-2'");
        assertThat(run(3, "diff @ --exit-code")).contains("~ door.code");
        run(0, "apply @ --output json");
        run(0, "export secret --to @/out");
        assertThat(folder.resolve("out/secret.json")).content().contains("[hidden]", "STOPPED");
        run(0, "diff @/out --exit-code");
        assertThat(run(0, "history secret")).contains("revision 2").doesNotContain("revision 3");
        assertThat(run(0, "describe secret")).contains("door.code: [hidden]");
        run(0, "rollback secret");
        assertThat(server.connectWorker().config("secret")).containsEntry("door.code", "sesame-1");
    }

    @Test
    void an_edit_keeps_secrets_and_owner_and_enters_the_history() throws IOException {
        declare("edited", "STOPPED", "'door.code': 'sesame-1', 'door.url': 'x://door/a?password=sesame-2'");
        run(0, "apply @ --deployment doors");
        Map<String, String> config =
                new HashMap<>(new Connectors(client).config("edited").orElseThrow());
        config.put("door.url", "x://door/b?password=[hidden]");

        assertThat(client.send("POST", "/deploy/connectors/edited/edit", Map.of("config", config))
                        .toString())
                .contains("\"outcome\":\"APPLIED\"")
                .doesNotContain("sesame");

        assertThat(server.connectWorker().config("edited"))
                .containsEntry("door.code", "sesame-1")
                .containsEntry("door.url", "x://door/b?password=sesame-2");
        assertThat(run(0, "history edited")).contains("update, deployment doors", "+ door.url: x://door/b");
    }

    @Test
    void a_pruned_connector_comes_back_with_its_state_and_owner() throws IOException {
        declare("kept", "STOPPED", "'batch.size': 1");
        declare("pruned", "STOPPED", "'batch.size': 1");
        run(0, "apply @ --deployment shop");
        Files.delete(folder.resolve("pruned.json"));
        assertThat(run(2, "apply @/kept.json --deployment shop --prune")).contains("name the folder");
        assertThat(run(0, "apply @ --deployment shop --prune")).contains("delete connector pruned: done");
        run(0, "rollback pruned");
        assertThat(run(0, "get --deployment shop")).containsPattern("pruned +sink +STOPPED");
    }

    @Test
    void a_warning_of_a_task_is_described_without_its_secret() throws IOException {
        declare("warned", "RUNNING", "'door.code': 'sesame-3'");
        run(0, "apply @");

        await().untilAsserted(() -> assertThat(run(0, "describe warned"))
                .contains("task 0:\n  warning: The door is open: change [hidden]"));
    }

    @Test
    void an_empty_folder_is_an_error() {
        assertThat(run(1, "apply @ --deployment shop --prune")).contains("check the path");
    }

    @Test
    void apply_reports_the_failure_of_the_new_config_and_rollback_repairs_it() throws IOException {
        declare("fragile", "RUNNING", "'batch.size': 1");
        assertThat(run(0, "apply @")).contains("tasks: 1 RUNNING");
        declare("fragile", "RUNNING", "'fail.in': 'start'");
        assertThat(run(1, "apply @")).contains("task 0", "broken in start").doesNotContain("ConnectException");
        assertThat(run(0, "rollback fragile")).contains("tasks: 1 RUNNING");
        assertThat(run(0, "restart fragile")).contains("tasks: 1 RUNNING");
        assertThat(run(0, "pause fragile")).contains("tasks: 1 PAUSED");
        assertThat(run(1, "delete fragile fragil")).contains("did you mean fragile?");
        run(0, "delete fragile");
    }

    @Test
    void a_pipeline_gets_its_topics() throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), "variables: {n: 2}\ntopics: {made: {partitions: '${n}'}}");
        assertThat(run(0, "apply @")).contains("create topic made: done");
        run(0, "diff @ --exit-code");
        assertThat(run(1, "apply @ --set n=3")).contains("has 2 partitions");
    }

    @Test
    void more_parallelism_is_refused_for_the_topics_of_tables_that_a_pipeline_does_not_name() throws IOException {
        Path file = folder.resolve("pipeline.yaml");
        Files.writeString(file, "topics: {wide.orders: {partitions: 2}}");
        run(0, "apply @");
        Files.writeString(file, "parallelism: 4\nsources: {wide: {url: 'jdbc:sqlite:wide.db'}}");

        assertThat(run(1, "diff @")).contains("topic wide.orders has 2 partitions and the pipeline declares 4");
    }

    @Test
    void a_pipeline_that_uses_the_data_folder_of_a_run_needs_one() throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), "sinks: {out: {path: '${data.dir}/out.csv'}}");

        assertThat(run(1, "apply @")).contains("pipeline.yaml:1", "--set data.dir=FOLDER");
    }

    /** Declares a pipeline of sinks in the form {@code name=batchSize}. */
    private void declarePipeline(String name, String... sinks) throws IOException {
        var text = new StringBuilder("name: " + name + "\nconnectors:\n");
        for (String sink : sinks) {
            text.append("  %s: {connector.class: %s, topics: ten, door.code: sesame, batch.size: %s}\n"
                    .formatted(sink.split("=", 2)[0], DeployedSink.class.getName(), sink.split("=", 2)[1]));
        }
        Files.writeString(folder.resolve("pipeline.yaml"), text);
    }

    @Test
    void a_whole_pipeline_is_operated_by_its_name() throws IOException {
        declarePipeline("whole", "whole-a=1", "whole-b=1");
        run(0, "apply @");

        await().untilAsserted(() ->
                assertThat(run(0, "describe whole")).containsPattern("whole-b +sink +RUNNING +1 RUNNING +10 "));
        assertThat(run(0, "pause whole")).contains("whole-a: PAUSED", "whole-b: PAUSED");
        String[] tableAndWarnings = run(0, "get whole").split("\n\n");
        assertThat(tableAndWarnings[0]).hasLineCount(4);
        assertThat(tableAndWarnings[1]).hasLineCount(2).contains("whole-a: warning: The door is open");
        assertThat(run(1, "get whol")).contains("did you mean whole?");
        assertThat(run(0, "export whole --to @/out")).hasLineCount(2);
        assertThat(run(2, "export whole")).contains("--to is missing");
        assertThat(run(0, "delete whole")).contains("whole-a: done", "whole-b: done");
        assertThat(run(1, "describe whole")).contains("no connector in deployment whole");
        assertThat(run(0, "rollback whole")).contains("whole-a: PAUSED", "whole-b: PAUSED");
    }

    @Test
    void a_pipeline_lists_its_rollouts_and_returns_to_one() throws IOException {
        declarePipeline("versions", "versions-a=1", "versions-b=1");
        run(0, "apply @ --wait 0");
        declarePipeline("versions", "versions-a=2", "versions-c=2");

        assertThat(run(0, "apply @ --wait 0")).contains("warning: versions-b: belongs to versions", "--prune");
        assertThat(run(0, "apply @ --wait 0 --prune")).doesNotContain("warning");
        assertThat(run(0, "rollback versions --to 1 --wait 0"))
                .contains("update connector versions-a", "create connector versions-b", "delete connector versions-c");
        assertThat(run(0, "history versions"))
                .contains("  update versions-a\n    - batch.size: 1\n    + batch.size: 2", "rollback to rollout 1");
        assertThat(run(1, "rollback versions --to 9")).contains("has no rollout 9");
        run(0, "history versions --output json");
    }

    @Test
    void a_name_stands_for_the_connector_before_the_pipeline() throws IOException {
        declarePipeline("twin", "twin=1", "twin-b=1");
        run(0, "apply @ --wait 0");

        assertThat(run(0, "delete twin")).doesNotContain("twin-b");
        assertThat(run(0, "history twin")).contains("revision 2");
        assertThat(run(0, "history --deployment twin")).contains("rollout 2");
        assertThat(run(2, "delete twin --deployment twin")).contains("either");
        assertThat(run(0, "delete --deployment twin")).contains("twin-b: done");
    }

    @Test
    void the_flags_of_a_run_are_refused() {
        assertThatThrownBy(() -> client.send(
                        "POST", "/deploy/apply", Map.of("connectors", List.of(), "flags", List.of("REPLACE"))))
                .hasMessageContaining("REPLACE is for millrace run");
    }

    @Test
    void offsets_move_and_come_back() throws IOException {
        declare("moved", "STOPPED", "'batch.size': 1");
        run(0, "apply @");
        assertThat(run(0, "offsets set moved --to latest --dry-run")).contains("skips 10");
        assertThat(run(0, "offsets set moved --to 1970-01-01T00:00:06.5Z")).contains("skips 7", "moved: STOPPED");
        assertThat(run(1, "offsets set moved --to 11")).contains("from 0 to 10");
        assertThat(run(1, "offsets reset moved --topic tne")).contains("matches no partition");
        Files.writeString(folder.resolve("saved"), run(0, "offsets get moved --output json"));
        assertThat(run(0, "offsets reset moved")).contains("replays 7");
        run(0, "offsets undo moved");
        assertThat(run(0, "offsets get moved")).containsPattern("ten-0 +7 +0 +10 +3");
        await().untilAsserted(
                        () -> assertThat(run(0, "describe moved")).containsPattern("(?m)connector +STOPPED +\\S+ +3$"));
        assertThat(run(0, "offsets set moved --file @/saved")).contains("no changes");
    }

    @Test
    void a_refused_offset_change_resumes_the_connector_and_leaves_nothing_to_undo() throws IOException {
        declare("fixed", "RUNNING", "'fail.in': 'alterOffsets'");
        run(0, "apply @");
        assertThat(run(0, "offsets reset fixed --dry-run")).contains("may then replay more");
        assertThat(run(1, "offsets set fixed --to 3")).contains("not changed", "fixed: RUNNING");
        assertThat(run(1, "offsets undo fixed")).contains("no offset change");
    }

    @Test
    void lint_names_each_line_and_the_nearest_setting() throws IOException {
        declare("typo", "RUNNING", "'batch.sice': 1,\n'tasks.max': 'many',\n'batch.size': '${env:SIZE}'");
        Files.writeString(folder.resolve("torn.json"), "{\n\"a\" 1}");
        assertThat(run(1, "lint @"))
                .contains(
                        "torn.json:2: error",
                        "typo.json:2: error",
                        "did you mean batch.size?",
                        "typo.json:3: error",
                        "errors: 3");
    }
}
