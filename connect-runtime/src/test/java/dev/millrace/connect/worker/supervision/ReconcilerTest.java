package dev.millrace.connect.worker.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.health.HealthState;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.plan.PlanRecords;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.secret.ProvidedValues;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.worker.config.ExpiringProvider;
import dev.millrace.connect.worker.group.SoleWorker;
import dev.millrace.connect.worker.storage.PlanStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReconcilerTest {

    private static final Map<String, String> CONFIG = Map.of(
            "name", "rows",
            "connector.class", "dev.millrace.connect.doubles.MemorySinkConnector",
            "password", "${vault:3600000:password}");

    private final AtomicLong nowMs = new AtomicLong(1_000_000);
    private final ConfigLeases leases = new ConfigLeases(
            new ProvidedValues(Map.of("vault", new ExpiringProvider()))::resolve,
            () -> Instant.ofEpochMilli(nowMs.get()));
    private final AtomicInteger connectorStarts = new AtomicInteger();
    private final AtomicInteger taskStarts = new AtomicInteger();
    private final AtomicInteger taskConfigWrites = new AtomicInteger();
    private final PlanStore store = new PlanStore("configs", () -> {});
    private long offset;
    private Reconciler reconciler;

    private final WorkerTask idle = new WorkerTask() {
        @Override
        public long step(long now, boolean pause) {
            return 60_000;
        }

        @Override
        public void close(boolean failed) {}
    };

    private class Host implements ConnectorThread.Host {
        private final Plugins plugins =
                Plugins.discover(List.of(), "service_load", getClass().getClassLoader());

        @Override
        public Plugin plugin(Map<String, String> config) {
            return plugins.find(PluginType.CONNECTORS, config.get("connector.class"), "connector.class");
        }

        @Override
        public Optional<String> standInNotice(Map<String, String> config) {
            return Optional.empty();
        }

        @Override
        public Map<String, String> resolve(ConnectorPlan connector) {
            connectorStarts.incrementAndGet();
            return leases.resolve(connector, connector.config());
        }

        @Override
        public OffsetStorageReader offsets(ConnectorPlan connector, List<AutoCloseable> held) {
            throw new UnsupportedOperationException("A sink has no source offsets");
        }

        @Override
        public PluginMetrics metrics(String connector, List<AutoCloseable> held) {
            return new PluginMetricsImpl(new Metrics(), Map.of());
        }

        @Override
        public void setTasks(
                ConnectorPlan plan,
                Map<String, String> resolved,
                Connector connector,
                List<Map<String, String>> tasks) {
            taskConfigWrites.incrementAndGet();
        }
    }

    private static final class NoNotes implements StatusListener {
        @Override
        public void onRuns(Map<WorkId, Supervisor> runs) {}

        @Override
        public void onFailure(Supervisor run, Throwable failure) {}
    }

    @BeforeEach
    void start() {
        read(
                new PlanEvent.ConnectorConfigured("rows", CONFIG),
                new PlanEvent.TaskConfigured(new TaskId("rows", 0), CONFIG),
                new PlanEvent.TasksCommitted("rows", 1));
        reconciler = new Reconciler(
                store,
                new SoleWorker("here"),
                new Launcher(
                        Map.of(),
                        5_000,
                        new Host(),
                        (task, thread) -> {
                            taskStarts.incrementAndGet();
                            return idle;
                        },
                        () -> Instant.ofEpochMilli(nowMs.get())),
                leases,
                new NoNotes());
        reconciler.start();
    }

    private void read(PlanEvent... events) {
        for (PlanEvent event : events) {
            PlanRecords.Entry entry = PlanRecords.encode(event);
            store.read(new ConsumerRecord<>("configs", 0, offset++, Utils.utf8(entry.key()), entry.value()));
        }
    }

    @AfterEach
    void close() {
        reconciler.close();
    }

    @Test
    void restarts_a_connector_and_its_tasks_when_a_value_of_its_config_expires() {
        await().until(() -> connectorStarts.get() == 1 && taskStarts.get() == 1);
        nowMs.addAndGet(3_600_000);
        reconciler.wake();

        await().until(() -> connectorStarts.get() == 2 && taskStarts.get() == 2);
    }

    @Test
    void a_connector_makes_its_tasks_again_after_a_stop_that_it_has_missed() {
        await().until(() -> taskConfigWrites.get() == 1 && taskStarts.get() == 1);

        read(new PlanEvent.TasksCommitted("rows", 0)); // All that remains of a stop and a resume.
        reconciler.wake();

        await().until(() -> taskConfigWrites.get() == 2);
        assertThat(connectorStarts).hasValue(1);
    }

    @Test
    void a_slow_start_does_not_make_the_next_call_a_stall() throws InterruptedException {
        var clockMs = new AtomicLong();
        var writing = new CountDownLatch(1);
        var written = new Semaphore(0);
        var host = new Host() {
            @Override
            public Map<String, String> resolve(ConnectorPlan connector) {
                clockMs.addAndGet(2 * HealthState.STALL_MS);
                return super.resolve(connector);
            }

            @Override
            public void setTasks(
                    ConnectorPlan plan,
                    Map<String, String> resolved,
                    Connector connector,
                    List<Map<String, String>> tasks) {
                writing.countDown();
                written.acquireUninterruptibly();
            }
        };
        var thread = new ConnectorThread(
                new ConnectorPlan("slow", CONFIG, 1, TargetState.RUNNING, List.of(), 0, null, null, false),
                host,
                new ConnectorLedger(),
                () -> Instant.ofEpochMilli(clockMs.get()),
                () -> {});
        var watch = new HealthWatch(null, UnaryOperator.identity());
        thread.start(() -> null);
        try {
            writing.await();

            assertThat(watch.look(thread, clockMs.get())).isNull();
            assertThat(watch.look(thread, clockMs.addAndGet(HealthState.STALL_MS))
                            .state())
                    .isEqualTo(Trouble.State.STALLED);
        } finally {
            thread.stop();
            written.release();
        }
    }
}
