package dev.millrace.cli.command;

import static dev.millrace.cli.command.TwoWorkers.client;
import static dev.millrace.cli.command.TwoWorkers.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.purge.Purge;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.connect.storage.StringConverter;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Purges pipelines on two workers. */
@Tag("long")
class PurgeTest {

    /** Counts the keys of topic {@code numbers}. */
    public static final class Counts implements KafkaJob {
        @Override
        public Topology build(JobContext context, Properties config) {
            var builder = new StreamsBuilder();
            builder.stream("numbers", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count()
                    .toStream()
                    .mapValues(count -> "" + count)
                    .to("counts", Produced.with(Serdes.String(), Serdes.String()));
            return builder.build(config);
        }
    }

    private static final String SHOP = """
            name: shop
            topics: {numbers: {partitions: 2}, counts: {partitions: 1}, unused: {partitions: 1}}
            connectors:
              shop-in: {SOURCE, to: "numbers,routed", keyed: true}
              shop-log: {connector.class: %s, mirror.enable: true, connection.url: "db://a/shop"}
              shop-out: {SINK, topics: counts, errors.tolerance: all, errors.deadletterqueue.topic.name: shop-errors}
            jobs:
              counts: {class: %s, instances: 2, config: {application.id: ID, commit.interval.ms: 100, heartbeat.interval.ms: 100}}
            """.formatted(SlotSource.class.getName(), Counts.class.getName());

    private static TwoWorkers workers;
    private static MillraceServer first;
    private static Admin admin;

    @TempDir
    static Path folder;

    /** Ends a purge at one of its steps, as a kill does. */
    private record Context(ConnectWorker worker, AtomicInteger steps) implements OperationContext {
        @Override
        public void progress(String line) throws InterruptedException {
            if (steps.getAndDecrement() == 0) {
                throw new InterruptedException(line);
            }
        }

        @Override
        public boolean isLive() {
            return true;
        }

        @Override
        public void runToEnd() {}
    }

    @BeforeAll
    static void start() {
        workers = TwoWorkers.start(folder);
        first = workers.first();
        admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()));
        await().until(() -> names().contains("group connect-cluster"));
    }

    @AfterAll
    static void stop() {
        admin.close();
        workers.close();
    }

    private static String apply(String pipeline) throws IOException {
        String strings = ", key.converter: %1$s, value.converter: %1$s".formatted(StringConverter.class.getName());
        Path file = Files.writeString(
                folder.resolve("pipeline.yaml"),
                pipeline.replace("SOURCE", "count: 3, connector.class: " + CountingSource.class.getName() + strings)
                        .replace("SINK", "connector.class: " + DeployedSink.class.getName() + strings));
        return run(first, "apply", file.toString(), "--settle", "0", "--prune");
    }

    /** The workers take turns. */
    private static OperationReport purge(String name, boolean dryRun, int steps) throws InterruptedException {
        return new Purge()
                .run(
                        new OperationRequest(OperationRequest.Action.PURGE, name, List.of(), dryRun),
                        new Context(
                                (steps % 2 == 0 ? first : workers.second()).connectWorker(), new AtomicInteger(steps)));
    }

    private static List<String> purge(String name) throws InterruptedException {
        return purge(name, false, -1).summary();
    }

    private static Set<String> names() throws Exception {
        Set<String> names = new TreeSet<>(admin.listTopics().names().get());
        names.removeIf(topic -> topic.startsWith("connect-configs") || topic.equals("_schemas"));
        admin.listGroups().all().get().forEach(group -> names.add("group " + group.groupId()));
        client(first).get("/subjects?deleted=true").forEach(subject -> names.add("subject " + subject.asText()));
        return names;
    }

    private static void register(String subject) {
        client(first).send("POST", "/subjects/" + subject + "/versions", Map.of("schema", "\"string\""));
    }

    private static void awaitValues(String topic, String... expected) {
        try (var reader = BoundedReader.of(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            await().pollInSameThread().untilAsserted(() -> {
                List<String> values = new ArrayList<>();
                reader.read(topic, record -> values.add(new String(record.value(), UTF_8)));
                assertThat(values).containsExactlyInAnyOrder(expected);
            });
        }
    }

    /** An apply does not wait for tasks. The mirror's task writes its offset, and the sink's creates its group and its dead letters' topic. */
    private static void awaitShopsOtherParts() {
        await().until(() -> !first.connectWorker().offsets("shop-log").offsets().isEmpty());
        await().untilAsserted(() -> assertThat(names()).contains("group connect-shop-out", "shop-errors"));
    }

    private static void send(String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", first.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "foreign")).get();
        }
    }

    private static List<Path> stateFolders() {
        return Stream.of(folder.resolve("first/jobs"), folder.resolve("second/jobs"))
                .flatMap(root -> Stream.of(root.resolve("sum"), root.resolve("sum-2")))
                .filter(Files::exists)
                .toList();
    }

    @Test
    void a_purge_that_ends_at_each_of_its_steps_leaves_nothing_of_any_revision() throws Exception {
        register("foreign-value");
        Set<String> before = names();
        apply(SHOP.replace("ID", "sum"));
        awaitValues("counts", "1", "1", "1");
        awaitValues("routed", "1", "2", "3");
        apply(SHOP.replace("ID", "sum-2").replace(",routed", ""));
        awaitValues("counts", "1", "1", "1", "1", "1", "1");
        register("routed-value");
        awaitShopsOtherParts();
        SlotSource.released.clear();
        // As by a worker that is killed between the deletion and the release.
        first.connectWorker().execute(new PlanCommand.RemoveConnector("shop-log"));

        Set<String> deployed = names();
        assertThat(purge("shop", true, -1).summary())
                .containsExactly(
                        "delete 3 parts: shop-counts, shop-in, shop-out",
                        "delete 9 topics: counts, numbers, routed, shop-errors, unused, 2 internal of sum, 2 internal of sum-2",
                        "delete 3 groups: connect-shop-out, sum, sum-2",
                        "delete 1 subject: the schemas of its topics",
                        "delete the offsets of 2 sources: shop-in, shop-log (with any replication slot and publication that it has made)",
                        "delete the local state of 2 applications: sum, sum-2");
        assertThat(names()).isEqualTo(deployed);
        assertThat(stateFolders()).isNotEmpty();

        Set<String> ends = new LinkedHashSet<>();
        for (int steps = 0; !ends.contains("noting what stays"); ) {
            int allowed = steps;
            // A finished step drops out, and the next one gets its number.
            String end = catchThrowableOfType(InterruptedException.class, () -> purge("shop", false, allowed))
                    .getMessage();
            steps += ends.add(end) ? 0 : 1;
        }
        assertThat(ends).contains("deleting group sum", "deleting the schemas");
        assertThat(purge("shop", false, -1).succeeded()).isTrue();
        assertThat(names()).isEqualTo(before);
        assertThat(SlotSource.released).containsExactly("db://a/shop");
        await().until(() -> stateFolders().isEmpty());
        assertThat(purge("shop")).containsExactly("nothing is left to delete");

        assertThat(apply(SHOP.replace("ID", "sum"))).doesNotContain("purge");
        awaitValues("counts", "1", "1", "1");
        awaitValues("routed", "1", "2", "3");
        awaitShopsOtherParts();
        run(first, "delete", "shop");
        assertThat(run(workers.second(), "delete", "shop", "--purge", "--yes"))
                .contains("deleted 7 topics", "shop-log: dropped the slot db://a/shop");
        assertThat(names()).isEqualTo(before);
    }

    @Test
    void the_topics_of_others_stay_and_a_shared_one_goes_after_its_last_reader() throws Exception {
        send("older");
        apply("""
                name: depot
                topics: {inbox: {partitions: 1}, shared: {partitions: 1}}
                connectors:
                  depot-in: {SOURCE, to: "older,shared,reused,own"}
                """);
        apply("{name: audit, connectors: {audit-out: {SINK, topics: shared}}}");
        send("inbox");
        await().until(() -> first.connectWorker().topics("depot-in").size() == 4);
        awaitValues("own", "1", "2", "3");
        run(first, "delete", "depot");
        first.connectWorker().worker().awaitTasksEnded("depot-in");
        admin.deleteTopics(List.of("reused")).all().get();
        send("reused");

        assertThat(purge("depot"))
                .contains(
                        "deleted 1 topic: own",
                        "kept topic shared: audit-out reads it",
                        "kept topic older, reused: no apply is known to have created it",
                        "kept topic inbox: no part is known to have written its records");
        assertThat(purge("audit-out")).contains("deleted 1 part: audit-out").noneMatch(line -> line.contains("topic"));
        assertThat(purge("depot")).contains("deleted 1 topic: shared");
        assertThat(names()).contains("older", "inbox", "reused").doesNotContain("own", "shared");
    }

    @Test
    void a_target_that_keeps_its_offsets_fails_the_purge_and_the_next_apply_tells_of_it() throws Exception {
        String pipeline = "{name: stuck, connectors: {stuck-out: {SINK, topics: given, fail.in: alterOffsets}}}";
        send("given");
        apply(pipeline);

        OperationReport report = purge("stuck", false, -1);

        assertThat(report.succeeded()).isFalse();
        assertThat(report.summary()).last().asString().contains("failed: stuck-out", "broken in alterOffsets");
        assertThat(apply(pipeline.replace("alterOffsets", "nothing"))).contains("its purge has not finished");
        assertThat(purge("stuck", false, -1).succeeded()).isTrue();
        assertThatThrownBy(() -> purge("stock")).hasMessageContaining("no pipeline or connector 'stock'");
    }
}
