package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.cli.access.LoginFile;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.main.Millrace;
import dev.millrace.connect.worker.code.CodeCache;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a job from its source to a server. The job counts words, and writes its version before each count. */
@Tag("long")
class DeployedCodeTest {

    private static final String SOURCE = """
            import dev.millrace.streams.JobContext;
            import org.apache.kafka.streams.*;
            import org.apache.kafka.streams.kstream.*;

            public class Counts implements dev.millrace.streams.kafka.KafkaJob {
                public Topology build(JobContext context, java.util.Properties config) {
                    var builder = new StreamsBuilder();
                    builder.stream("words").groupByKey().count(Materialized.as("%s")).toStream()
                            .mapValues(count -> %s + ":" + count).to("counts");
                    return builder.build(config);
                }
            }
            """;

    private static final String PIPELINE = """
            name: shop
            topics: {words: {partitions: 1}, counts: {partitions: 1}}
            jobs:
              counts:
                source: src
                config:
                  default.key.serde: org.apache.kafka.common.serialization.Serdes$StringSerde
                  default.value.serde: org.apache.kafka.common.serialization.Serdes$StringSerde
                  %s
            """;

    @TempDir
    Path folder;

    @TempDir
    Path data;

    private MillraceServer server;

    private void start(String allow) {
        server = MillraceServer.start(ServerConfig.of(
                Map.of(
                        "log.dirs", data.toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "http.listeners", "http://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms", "0",
                        "offsets.topic.num.partitions", "1",
                        "connect.offset.storage.partitions", "1",
                        "connect.status.storage.partitions", "1",
                        "connect.group.enable", "false",
                        "connect.job.code.allow", allow),
                Map.of()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void declare(String store, String version, String setting) throws IOException {
        Files.createDirectories(folder.resolve("src"));
        Files.writeString(folder.resolve("src/Counts.java"), SOURCE.formatted(store, version));
        Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE.formatted(setting));
    }

    /** Runs a command in which {@code @} stands for the folder, checks its status, and returns its output. */
    private String run(int status, String command) {
        var out = new StringWriter();
        String options = " --url " + server.httpAddress().orElseThrow()
                + (command.matches("(apply|rollback).*") ? " --settle 0" : "");
        String[] arguments = Stream.of((command + options).split(" "))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        int actual = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(arguments);
        assertThat(actual).as("%s: %s", command, out).isEqualTo(status);
        return out.toString();
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", server.bootstrapServers(), "fetch.max.wait.ms", 10),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private void assertNextCount(String expected) {
        Map<String, Object> address = Map.of("bootstrap.servers", server.bootstrapServers());
        try (var producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer());
                var consumer = consumer()) {
            var counts = List.of(new TopicPartition("counts", 0));
            consumer.assign(counts);
            consumer.endOffsets(counts).forEach(consumer::seek);
            assertThat(producer.send(new ProducerRecord<>("words", "tea", "tea")))
                    .succeedsWithin(Patience.LIMIT);
            var output = await().atMost(Patience.LIMIT)
                    .pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty());
            assertThat(output.iterator().next().value()).isEqualTo(expected);
        }
    }

    @Test
    void code_is_applied_changed_and_rolled_back_on_a_worker_without_it() throws IOException {
        start("auto");
        declare("totals", "1", "");
        byte[] severalPieces = new byte[1_300_000];
        new Random(1).nextBytes(severalPieces);
        Files.write(folder.resolve("src/model.bin"), severalPieces);
        assertThat(run(0, "diff @")).contains("+ code: src").doesNotContain("state");
        try (var consumer = consumer()) {
            assertThat(consumer.listTopics()).doesNotContainKey("connect-configs-code");
        }
        run(0, "apply @");
        assertNextCount("1:1");
        assertThat(run(0, "apply @")).contains("no changes");
        String first = new RestClient(server.httpAddress().orElseThrow(), LoginFile.NONE)
                .get("/connectors/shop-counts/config")
                .path("job.code")
                .asText();

        declare("totals", "2", "");
        assertThat(run(0, "diff @").lines().skip(1))
                .containsExactly(
                        "  ~ code: src changes",
                        "  the state and the results so far stay: apply --recompute computes them again");
        run(0, "apply @");
        assertNextCount("2:2");

        Files.delete(CodeCache.ofUser().find(first).orElseThrow().path());
        assertThat(run(0, "rollback shop-counts --dry-run")).contains("~ code: src changes", "results so far stay");
        run(0, "rollback shop-counts");
        assertNextCount("1:3");

        declare("sums", "3", "");
        assertThat(run(1, "apply @"))
                .contains("would refuse to start", "internal.topics.discard=shop-counts-totals-changelog");
        assertNextCount("1:4");

        declare("sums", "3", "internal.topics.keep: shop-counts-sums-changelog:shop-counts-totals-changelog");
        assertThat(run(0, "diff @"))
                .contains("state kept: shop-counts-sums-changelog, in topic shop-counts-totals-changelog");
        declare("sums", "3", "internal.topics.discard: shop-counts-totals-changelog");
        assertThat(run(0, "apply @"))
                .contains("state new: shop-counts-sums-changelog", "state left behind: shop-counts-totals-changelog");
        assertNextCount("3:1");

        assertThat(run(1, "rollback shop --to 1")).contains("pass --discard-state");
        assertNextCount("3:2");
        assertThat(run(0, "rollback shop --to 1 --discard-state"))
                .contains("millrace recompute shop-counts", "state left behind: shop-counts-sums-changelog");
        assertNextCount("1:5");
    }

    @Test
    void a_refusal_and_the_errors_of_the_compiler_come_before_any_change() throws IOException {
        start("never");
        declare("totals", "1", "");
        assertThat(run(1, "diff @")).hasLineCount(1).contains("connect.job.code.allow is never");
        assertThat(run(1, "apply @")).hasLineCount(1).contains("connect.job.code.allow is never");

        declare("totals", "one + two", "");
        assertThat(run(1, "apply @").lines())
                .hasSize(2)
                .allMatch(line -> line.contains("src/Counts.java:9: cannot find symbol"));
        try (var consumer = consumer()) {
            assertThat(consumer.listTopics()).doesNotContainKeys("connect-configs-code", "words");
        }
    }
}
