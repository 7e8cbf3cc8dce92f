package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.rows.Lasting;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.LogStatus.Phase;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the targets of sinks, on the first worker of a group: it repeats each sink's {@link Sweep}, settles its {@link Doubts}, and runs the
 * {@link Scrubber}. Sweeps are frequent after a start, a rollout or a mirror's load. They are rare at other times, also during a load, which a sink
 * commits only at its end.
 */
public final class Sweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final long TICK_MS = 3_000;
    private static final int TICKS_AFTER_CHANGE = 20;

    /** A sweep looks up all topics of its sink, which must not keep a server with thousands of idle tables busy. */
    private static final int TICKS_PER_ROUND_MAX = 100;

    private record Context(ConnectWorker worker, boolean isLive, CountDownLatch closed) implements OperationContext {
        @Override
        public void progress(String line) throws InterruptedException {
            if (closed.getCount() == 0) {
                throw new InterruptedException("the worker is stopping");
            }
        }

        @Override
        public void runToEnd() {}
    }

    private final ConnectWorker worker;
    private final Consumer<Problem> out;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The settings that filter and change each sink's rows, as they were last seen. */
    private final Map<String, Map<String, String>> transforms = new HashMap<>();

    /** @param out takes the lines for the user */
    public Sweeper(ConnectWorker worker, Consumer<Problem> out) {
        this.worker = worker;
        this.out = out;
    }

    /** Starts for a server, whose log takes the lines. */
    public static Sweeper start(ConnectWorker worker) {
        var sweeper = new Sweeper(worker, line -> LOG.warn("{}", line));
        sweeper.start();
        return sweeper;
    }

    public void start() {
        var thread = new Thread(null, new Lasting(this::loop), "pipeline-sweeper", 0, false);
        thread.setDaemon(true);
        thread.start();
    }

    /** Sweeps once on the caller's thread, after a run has processed all its input. */
    public void afterRun() throws InterruptedException {
        round(false);
    }

    private void loop() {
        long version = -1;
        long changedTick = 0;
        try {
            RunningWorker running = worker.worker();
            var scrubber = new Scrubber(new Context(worker, true, closed), out);
            for (long tick = 1; !closed.await(TICK_MS, TimeUnit.MILLISECONDS); tick++) {
                long latest = running.storage().plan().image().version();
                boolean isLoading = isAnyMirrorLoading(running);
                doubtChangedSinks(running);
                changedTick = isLoading || latest != version ? tick : changedTick;
                version = latest;
                boolean followsChange = !isLoading && tick - changedTick < TICKS_AFTER_CHANGE;
                if (running.isFirst()
                        && (followsChange || (!isLoading && hasDoubts()) || tick % TICKS_PER_ROUND_MAX == 0)) {
                    round(true);
                }
                if (running.isFirst() && !isLoading) {
                    scrubber.scrubIfDue();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RequestRefusedException stopping) {
            LOG.debug("Sweeps end with their worker: reason={}", stopping.getMessage());
        }
    }

    /** A sink with another {@code where} or {@code select} keeps the rows that it has written before. */
    private void doubtChangedSinks(RunningWorker running) {
        Map<String, ConnectorPlan> plans = running.storage().plan().image().connectors();
        transforms.keySet().retainAll(plans.keySet());
        plans.forEach((name, plan) -> {
            Map<String, String> present = InputIdentity.transformsIn(plan.config());
            try {
                if (running.isFirst()
                        && Part.isSink(plan.config())
                        && !present.equals(transforms.getOrDefault(name, present))) {
                    worker.doubtTables(name, "This sink's transformations have changed");
                }
                transforms.put(name, present);
            } catch (KafkaException e) {
                LOG.warn("A doubt is not stored, will try again: connector={} error={}", name, e.toString());
            }
        });
    }

    private boolean hasDoubts() {
        return worker.connectors().stream()
                .anyMatch(name -> !Doubts.of(worker, name).open().isEmpty());
    }

    private static boolean isAnyMirrorLoading(RunningWorker running) {
        return running.storage().plan().image().connectors().keySet().stream()
                .map(running.statuses()::mirror)
                .anyMatch(mirror ->
                        mirror != null && !mirror.halted() && mirror.phases().containsValue(Phase.LOADING.label()));
    }

    private void round(boolean isLive) throws InterruptedException {
        for (String name : worker.connectors()) {
            try {
                sweep(new Context(worker, isLive, closed), name);
            } catch (RuntimeException e) {
                String error = worker.worker().secrets().hide(e.toString());
                LOG.warn("Former rows are not checked, will try again: connector={} error={}", name, error);
                if (!isLive) {
                    out.accept(Code.INCOMPLETE_TARGET
                            .of("the target of {} may keep rows of an earlier run: run again", name)
                            .asWarning());
                }
            }
        }
    }

    /** A run that ends leaves its doubts to the user, who has seen their warnings and can add {@code --verify}. */
    private void sweep(Context context, String name) throws InterruptedException {
        if (!new PartWatch(context).isHealthy(name)) {
            return;
        }
        Doubts doubts = Doubts.of(worker, name);
        Map<String, String> config = worker.config(name);
        Sweep.Result result = Boolean.parseBoolean(config.get(FormerRows.SETTING))
                ? new Sweep(context, name, out).run()
                : Sweep.Result.NO_ROWS;
        if (result != Sweep.Result.TOO_EARLY && context.isLive()) {
            doubts.settle(context, result == Sweep.Result.NO_ROWS && !FormerRows.areKept(config));
        }
    }

    /** Does not interrupt the thread, which would close the files of an embedded database. */
    @Override
    public void close() {
        closed.countDown();
    }
}
