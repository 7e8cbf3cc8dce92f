package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.command.operate.OperationCall;
import dev.millrace.cli.command.operate.OperationSubject;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Notes;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.server.assembly.MillraceServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.cli.DefaultParser;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an operation of the test on two workers. */
@Tag("long")
class OperationRunnerTest {

    private static final String SECRET = "a-long-secret-of-operations";
    private static TwoWorkers workers;

    private final CountDownLatch finish = new CountDownLatch(1);
    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CompletableFuture<Boolean> hasChanged = new CompletableFuture<>();
    private final List<OperationRequest> begun = new CopyOnWriteArrayList<>();
    private final OperationRunner first = runner(workers.first());
    private final OperationRunner second = runner(workers.second());

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        workers = TwoWorkers.start(folder);
        Path file = Files.writeString(
                folder.resolve("pipeline.yaml"),
                "name: shop\nconnectors:\n  read: {%s, to: numbers, count: 1}".formatted(RunCommandTest.SOURCE));
        TwoWorkers.run(workers.first(), "apply", file.toString());
        await().until(() -> Stream.of(workers.first(), workers.second())
                .allMatch(server -> server.connectWorker().worker().workers().size() == 2));
        workers.first().connectWorker().worker().secrets().resolve(Map.of("connection.password", SECRET));
    }

    @AfterAll
    static void stop() {
        workers.close();
    }

    @AfterEach
    void end() {
        first.close();
        second.close();
    }

    private OperationRunner runner(MillraceServer server) {
        var runner = new OperationRunner(server.connectWorker(), action -> this::operate);
        server.connectWorker().onPeerCall(OperationRunner.PEER_SERVICE, runner::answerPeer);
        return runner;
    }

    private OperationReport operate(OperationRequest request, OperationContext context) throws InterruptedException {
        begun.add(request);
        if (request.tables().contains("broken")) {
            throw new ConnectException("bad value 4711 with " + SECRET);
        }
        DeployedPipeline.of(context.worker(), request.name());
        for (Cancellation.Timing timing : Cancellation.Timing.values()) {
            if (request.tables().contains(timing.name())) {
                hang(context, timing);
            }
        }
        while (!request.dryRun() && !finish.await(5, TimeUnit.MILLISECONDS)) {
            context.progress("reading with " + SECRET);
        }
        return new OperationReport(
                false,
                List.of("1 row differs at " + SECRET),
                List.of("value 4711"),
                Map.of("at", List.of(SECRET)),
                "delete 1 row");
    }

    /** Waits as for a database that does not answer, and then begins a change. */
    private void hang(OperationContext context, Cancellation.Timing timing) throws InterruptedException {
        context.onCancel(new Cancellation(timing, "a note"));
        hanging.countDown();
        finish.await();
        try {
            context.onCancel(Cancellation.refused("changing"));
            hasChanged.complete(true);
        } finally {
            hasChanged.complete(false);
        }
    }

    private OperationState startHanging(Cancellation.Timing timing) throws InterruptedException {
        OperationState started = first.start(request(Action.RELOAD, "shop", timing.name()));
        hanging.await();
        return started;
    }

    private static OperationRequest request(Action action, String name, String... tables) {
        return new OperationRequest(action, name, List.of(tables), false);
    }

    private OperationState ended(OperationState started) {
        return await().until(() -> second.state(started.id()), state -> !state.runs());
    }

    @Test
    void equal_requests_on_two_workers_share_one_operation_which_excludes_other_changes() {
        var viaFirst = CompletableFuture.supplyAsync(() -> first.start(request(Action.RELOAD, "shop")));
        OperationState reload = second.start(request(Action.RELOAD, "shop"));
        OperationRequest ofPart = request(
                Action.REPAIR,
                workers.first().connectWorker().connectors().iterator().next());

        assertThat(viaFirst.join().id()).isEqualTo(reload.id());
        assertThatThrownBy(() -> first.start(ofPart)).hasMessageStartingWith("a reload of shop is running since");
        assertThat(ended(first.start(ofPart.asDryRun())).report()).isNotNull();
        finish.countDown();
        ended(reload);
        ended(first.start(ofPart));
        assertThat(begun).containsExactlyInAnyOrder(reload.request(), ofPart.asDryRun(), ofPart);
    }

    @Test
    void the_routes_of_another_worker_show_progress_and_cancel() {
        OperationState verify = first.start(request(Action.VERIFY, "shop"));
        var routes = new OperationClient(TwoWorkers.client(workers.second()));

        await().until(() -> routes.state(verify.id()).progress().equals("reading with [hidden]"));
        assertThat(routes.start(verify.request()).id()).isEqualTo(verify.id());
        routes.cancel(verify.id());

        assertThat(ended(verify).error()).isEqualTo("the verify of shop was cancelled");
        assertThat(routes.running("shop")).isEmpty();
    }

    @Test
    void a_cancel_frees_the_pipeline_of_a_hanging_reader_which_changes_nothing_afterwards() throws Exception {
        startHanging(Cancellation.Timing.AT_ONCE);

        assertThat(TwoWorkers.run(workers.second(), "cancel", "shop"))
                .contains("the reload of shop was cancelled: a note");

        OperationState next = second.start(request(Action.REPAIR, "shop"));
        finish.countDown();
        assertThat(hasChanged.get()).isFalse();
        assertThat(ended(next).report()).isNotNull();
    }

    @Test
    void a_cancelled_writer_keeps_its_claim_until_its_next_step() throws Exception {
        OperationState writer = startHanging(Cancellation.Timing.AT_NEXT_STEP);

        second.cancel(writer.id());

        assertThat(second.running("shop")).hasSize(1);
        finish.countDown();
        assertThat(ended(writer).error()).endsWith("was cancelled: a note");
    }

    @Test
    void a_step_that_cannot_be_undone_refuses_a_cancel_and_goes_on() throws Exception {
        OperationState clearing = startHanging(Cancellation.Timing.REFUSED);

        assertThatThrownBy(() -> new OperationClient(TwoWorkers.client(workers.second())).cancel(clearing.id()))
                .hasMessageContaining("the reload of shop can't be cancelled now: a note");

        finish.countDown();
        assertThat(ended(clearing).report()).isNotNull();
    }

    @Test
    void an_operation_ends_with_its_runner() {
        OperationState reload = first.start(request(Action.RELOAD, "shop"));
        first.close();
        assertThat(ended(reload).error()).contains("has ended with its server");
    }

    @Test
    void claims_of_dead_workers_do_not_block_and_a_worker_that_returns_ends_its_operation() {
        OperationState lost = first.start(request(Action.RELOAD, "shop"));
        var claims = new Notes<>(workers.first().connectWorker(), "operation", Object.class);
        claims.set("1@gone:1", claims.all().get(lost.id()));
        runner(workers.first()); // Answers as after a restart.

        OperationState next = second.start(lost.request());

        assertThat(claims.all()).containsOnlyKeys(next.id());
        await().untilAsserted(() -> assertThat(first.state(lost.id()).error()).contains("was cut off"));
    }

    @Test
    void a_lower_role_sees_no_values_and_no_role_sees_secrets() {
        finish.countDown();
        for (String table : List.of("whole", "broken")) {
            OperationState state = ended(first.start(request(Action.VERIFY, "shop", table)));
            assertThat(state.toString()).contains("value 4711").doesNotContain(SECRET);
            assertThat(second.state(state.id(), false).toString()).doesNotContain("value 4711", SECRET);
        }
        assertThat(second.state(
                                ended(first.start(request(Action.VERIFY, "shopp")))
                                        .id(),
                                false)
                        .error())
                .isEqualTo("no pipeline or connector 'shopp' (did you mean 'shop'?): millrace get lists them");
    }

    @Test
    void describe_shows_the_last_verification_until_a_purge() {
        finish.countDown();
        ended(first.start(request(Action.VERIFY, "shop")));
        assertThat(TwoWorkers.run(workers.second(), "describe", "shop"))
                .containsPattern("last verification, of shop at .*: failed\n  1 row differs")
                .doesNotContain("value 4711");
        ended(first.start(request(Action.PURGE, "shop")));
        assertThat(second.lastVerification("shop")).isEmpty();
    }

    @Test
    void a_command_destroys_nothing_without_consent() throws Exception {
        finish.countDown();
        OperationRequest repair = request(Action.REPAIR, "shop");

        assertThatThrownBy(() -> call().run(repair)).hasMessageContaining("add --yes to delete 1 row");
        assertThat(call("--yes").run(repair).status()).isOne();
        assertThat(begun).containsExactly(repair.asDryRun(), repair);
    }

    @Test
    void a_purge_refuses_a_name_that_a_connector_shares_with_a_pipeline() {
        ConnectWorker worker = workers.first().connectWorker();
        worker.create(
                "shop",
                Map.of("connector.class", CountingSource.class.getName(), "to", "other", "count", "0"),
                TargetState.STOPPED);
        try {
            assertThatThrownBy(() -> TwoWorkers.run(workers.first(), "delete", "shop", "--purge", "--yes"))
                    .hasMessageContaining("write --deployment shop");
        } finally {
            worker.delete("shop");
        }
    }

    private OperationCall call(String... options) throws Exception {
        var out = new PrintWriter(new StringWriter());
        return new OperationCall(
                new Invocation(new DefaultParser().parse(OperationSubject.options(), options), out, out), first);
    }
}
