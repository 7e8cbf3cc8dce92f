package dev.millrace.connect.worker.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.deploy.ApplyRequest.Wanted;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.history.DeploymentHistory;
import dev.millrace.connect.deploy.history.Rollback;
import dev.millrace.connect.doubles.CountingSourceConnector;
import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.SourceReload;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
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

/** Runs rollouts on a real broker and two workers, of which only the second has exactly-once. Each test has its own deployment. */
@Tag("long")
class DeploymentsTest {
    private static final int ROUNDS = 8;
    private static final int REQUEST_BYTES_MAX = 10_000;
    private static final String TOO_LARGE = "x".repeat(REQUEST_BYTES_MAX);

    private static Broker broker;
    private static ConnectWorker firstWorker;
    private static ConnectWorker secondWorker;
    private static Deployments first;
    private static Deployments second;

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs", folder.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "group.initial.rebalance.delay.ms", "0",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1")));
        firstWorker = worker("pair", 1, Map.of("interceptor.classes", PausingInterceptor.class.getName()));
        secondWorker = worker("pair", 2, Map.of("exactly.once.source.support", "enabled"));
        first = new Deployments(firstWorker, InstantSource.system());
        second = new Deployments(secondWorker, InstantSource.system());
    }

    private static ConnectWorker worker(String group, int port, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "group.id",
                group,
                "config.storage.topic",
                group + "-configs",
                "rest.advertised.port",
                Integer.toString(port),
                "plugin.discovery",
                "service_load",
                "offset.storage.partitions",
                "1",
                "status.storage.partitions",
                "1",
                "heartbeat.interval.ms",
                "100"));
        settings.put("max.request.size", Integer.toString(REQUEST_BYTES_MAX));
        settings.putAll(more);
        var worker = new ConnectWorker(WorkerConfig.of(settings));
        worker.start();
        return worker;
    }

    @AfterAll
    static void stop() {
        firstWorker.close();
        secondWorker.close();
        broker.close();
    }

    @Test
    void a_held_worker_resets_a_source_behind_the_transactions_of_killed_tasks() throws Exception {
        var alone = Map.of(
                "exactly.once.source.support",
                "enabled",
                "group.enable",
                "false",
                "offset.storage.topic",
                "held-offsets");
        var source = Map.of("connector.class", CountingSourceConnector.class.getName(), "topic", "numbers");
        try (ConnectWorker worker = worker("held", 3, alone)) {
            List<String> names = List.of("reloaded", "other");
            for (String name : names) {
                worker.put(name, source);
                await().until(() -> !worker.offsets(name).offsets().isEmpty());
            }
            worker.holdAgain();
            for (String name : names) {
                var killed = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                broker.bootstrapServers(),
                                "transactional.id",
                                "held-" + name + "-0"),
                        new StringSerializer(),
                        new StringSerializer());
                killed.initTransactions();
                killed.beginTransaction();
                killed.send(new ProducerRecord<>("held-offsets", "key", "uncommitted"))
                        .get();
                killed.close(Duration.ZERO);
            }

            new SourceReload(worker, "reloaded", source, partition -> true).begin();

            assertThat(worker.offsets("reloaded").offsets()).isEmpty();
            assertThat(worker.offsets("other").offsets()).hasSize(1);
        }
    }

    /** Returns a request with one stopped connector for each version. */
    private static ApplyRequest request(String deployment, List<String> versions, Flag... flags) {
        List<Wanted> parts = IntStream.range(0, versions.size())
                .mapToObj(part -> new Wanted(
                        deployment + "-" + part,
                        Map.of(
                                "connector.class",
                                MemorySinkConnector.class.getName(),
                                "topics",
                                "t",
                                "memory",
                                versions.get(part)),
                        TargetState.STOPPED))
                .toList();
        return new ApplyRequest(deployment, parts, List.of(), Set.of(flags));
    }

    private static ApplyRequest request(String deployment, String version) {
        return request(deployment, List.of(version, version, version));
    }

    private static List<String> versions(ConnectWorker worker, String deployment) {
        worker.worker()
                .storage()
                .log()
                .readToEndNow(worker.settings().configTopic().name());
        return worker.connectors().stream()
                .filter(name -> name.startsWith(deployment + "-"))
                .map(name -> worker.config(name).getOrDefault("memory", ""))
                .toList();
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, work -> new Thread(work).start());
    }

    /** Makes a call on both workers at once in each round, with a text that names the worker and the round. */
    private static <T> List<T> race(BiFunction<Deployments, String, T> call) {
        List<T> results = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            String suffix = "-" + round;
            Stream.of(
                            inBackground(() -> call.apply(first, "first" + suffix)),
                            inBackground(() -> call.apply(second, "second" + suffix)))
                    .forEach(result -> results.add(result.join()));
        }
        return results;
    }

    @Test
    void another_worker_reads_the_annotations_of_a_deployment() {
        Map<String, String> annotations = Map.of("show.0.query", "SELECT 1");
        assertThatThrownBy(() -> new Annotations(firstWorker).put("annotated", annotations))
                .hasMessageStartingWith("no deployment annotated");
        first.apply(request("annotated", List.of("a")));

        new Annotations(firstWorker).put("annotated", annotations);

        assertThat(new Annotations(secondWorker).deployments())
                .contains(new Deployment("annotated", false, Map.of("annotated-0", List.of()), annotations));
    }

    @Test
    void annotations_group_connectors_without_owning_them() {
        first.apply(request("loose", List.of("a", "b")).withoutOwner());
        first.apply(request("taken", List.of("a")));
        Map<String, String> annotations = Map.of(Deployment.MEMBERS, "loose-0\ntaken-0\ngone");

        new Annotations(firstWorker).put("folder", annotations);

        assertThat(new Annotations(secondWorker).deployments())
                .contains(new Deployment("folder", true, Map.of("loose-0", List.of()), annotations));
        assertThat(second.connectors().get("loose-0").deployment()).isNull();
        assertThatThrownBy(() -> new Annotations(firstWorker).put("taken", annotations))
                .hasMessageStartingWith("a deployment has the folder's name taken");
    }

    @Test
    void an_edit_of_a_connector_of_a_run_writes_no_history() {
        first.apply(request("run", List.of("a"), Flag.NO_HISTORY));
        firstWorker
                .worker()
                .setLocalDeployment(() -> new Deployment("run", true, Map.of("run-0", List.of()), Map.of()));

        first.edit("run-0", request("run", List.of("b")).connectors().get(0).config(), false);

        assertThat(versions(firstWorker, "run")).containsExactly("b");
        assertThat(first.history("run-0").revisions()).isEmpty();
    }

    @Test
    void racing_rollouts_are_whole_or_refused() {
        List<ApplyReport> reports = race((worker, version) -> worker.apply(request("race", version)));

        List<ApplyReport> applied =
                reports.stream().filter(report -> !report.failed()).toList();
        assertThat(applied).hasSizeGreaterThanOrEqualTo(ROUNDS);
        assertThat(reports)
                .flatMap(ApplyReport::problems)
                .allMatch(problem -> problem.message().contains("meanwhile"));
        List<DeploymentHistory.Entry> rollouts =
                second.deploymentHistory("race").rollouts();
        assertThat(rollouts)
                .hasSameSizeAs(applied)
                .allSatisfy(rollout -> assertThat(rollout.changes())
                        .hasSize(3)
                        .extracting(DeploymentHistory.Part::settings)
                        .containsOnly(rollout.changes().get(0).settings()));
        assertThat(first.history("race-2").revisions()).hasSameSizeAs(applied);
        assertThat(Set.copyOf(versions(firstWorker, "race"))).hasSize(1);
    }

    @Test
    void racing_rollouts_of_different_deployments_all_succeed() {
        assertThat(race((worker, version) -> worker.apply(request(version.split("-", 2)[0], version))))
                .noneMatch(ApplyReport::failed);
        assertThat(first.deploymentHistory("second").rollouts()).hasSize(ROUNDS);
    }

    @Test
    void racing_offset_changes_get_different_numbers() {
        first.apply(request("saved", "1"));

        assertThat(race((worker, version) -> worker.saveOffsets(
                                "saved-0", List.of(new ConnectorOffsets.Entry(Map.of("by", version), null)))
                        .number()))
                .doesNotHaveDuplicates();
        assertThat(first.history("saved-0").offsets()).hasSize(2 * ROUNDS);
    }

    /** Applies version 2 on the first worker, with a pause inside its transaction. */
    private static ApplyReport applyWithPause(String deployment, Runnable meanwhile) {
        first.apply(request(deployment, "1"));
        PausingInterceptor.Pause pause = PausingInterceptor.pauseNext();
        CompletableFuture<ApplyReport> report = inBackground(() -> first.apply(request(deployment, "2")));
        try {
            assertThat(pause.reached()).succeedsWithin(Patience.LIMIT);
            assertThat(versions(secondWorker, deployment)).containsExactly("1", "1", "1");
            meanwhile.run();
            assertThat(report).isNotDone();
        } finally {
            pause.over().complete(null);
        }
        return report.join();
    }

    @Test
    void a_paused_worker_blocks_no_other_and_writes_nothing_stale() {
        ApplyReport late = applyWithPause("paused", () -> second.apply(request("paused", "3")));

        assertThat(late.problems())
                .singleElement()
                .extracting(Diagnostic::message)
                .asString()
                .contains("meanwhile");
        assertThat(late.changes()).extracting(Change::outcome).containsOnly(Change.Outcome.NOT_APPLIED);
        assertThat(versions(firstWorker, "paused")).containsExactly("3", "3", "3");
        assertThat(first.deploymentHistory("paused").rollouts()).hasSize(2);
    }

    @Test
    void a_paused_worker_completes_a_rollout_that_still_holds() {
        ApplyReport late = applyWithPause("slow", () -> second.apply(request("unrelated", "1")));

        assertThat(late.problems()).isEmpty();
        assertThat(versions(secondWorker, "slow")).containsExactly("2", "2", "2");
        assertThat(second.deploymentHistory("slow").rollouts()).hasSize(2);
    }

    @Test
    void a_refused_record_leaves_the_configs_and_the_history_as_they_were() {
        first.apply(request("large", "1"));

        ApplyReport report = first.apply(request("large", List.of("2", "2", TOO_LARGE)));

        assertThat(report.failed()).isTrue();
        assertThat(report.changes()).extracting(Change::outcome).containsOnly(Change.Outcome.NOT_APPLIED);
        assertThat(versions(secondWorker, "large")).containsExactly("1", "1", "1");
        assertThat(second.history("large-0").revisions()).hasSize(1);
        assertThat(first.apply(request("large", "3")).problems()).isEmpty();
    }

    private static ApplyReport claim(String deployment, String topic) {
        Wanted part = request(deployment, "1").connectors().get(0);
        return first.apply(new ApplyRequest(
                deployment,
                List.of(new Wanted(part.name(), part.config(), TargetState.STOPPED, List.of(topic))),
                List.of(new ApplyRequest.Topic(topic, null, null, Map.of())),
                Set.of()));
    }

    @Test
    void the_topic_of_a_deleted_pipeline_is_free_while_it_is_empty() {
        claim("empty", "handed-on");
        first.delete(List.of(), List.of("empty"), false);
        assertThat(claim("filling", "handed-on").problems()).isEmpty();
        firstWorker
                .worker()
                .storage()
                .log()
                .append("handed-on", new byte[1], new byte[1])
                .join();
        first.delete(List.of(), List.of("filling"), false);

        assertThat(claim("heir", "handed-on").problems())
                .singleElement()
                .extracting(Diagnostic::message)
                .asString()
                .contains("the records of pipeline filling");
    }

    @Test
    void a_worker_without_transactions_undoes_a_failed_rollout_and_rolls_back() {
        try (ConnectWorker worker = worker("sole", 3, Map.of("group.enable", "false"))) {
            var deployments = new Deployments(worker, InstantSource.system());
            deployments.apply(request("plain", "1"));
            deployments.apply(request("plain", List.of("2"), Flag.PRUNE));

            assertThat(deployments
                            .apply(request("plain", List.of("3", TOO_LARGE)))
                            .changes()
                            .get(0)
                            .outcome())
                    .isEqualTo(Change.Outcome.UNDONE);
            deployments.rollbackDeployment("plain", null, new Rollback.Options(false, false, false));

            assertThat(versions(worker, "plain")).containsExactly("1", "1", "1");
        }
    }

    @Test
    void a_rollout_without_history_creates_no_topic() {
        try (ConnectWorker worker = worker("run", 4, Map.of("group.enable", "false"))) {
            var deployments = new Deployments(worker, InstantSource.system());
            deployments.apply(request("former", List.of("1"), Flag.NO_HISTORY));

            deployments.apply(request("latest", List.of("1"), Flag.NO_HISTORY, Flag.REPLACE));

            assertThat(worker.connectors()).containsExactly("latest-0");
            assertThat(Futures.get(worker.worker().admin().listTopics().names(), "list topics"))
                    .doesNotContain("run-configs-history");
        }
    }
}
