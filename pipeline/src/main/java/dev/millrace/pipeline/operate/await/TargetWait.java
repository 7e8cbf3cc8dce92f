package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.position.SinkReceipts;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.storage.PositionStore;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.verdict.TableWay;
import dev.millrace.pipeline.verdict.Verdicts;
import dev.millrace.rows.contract.problem.Code;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Waits until targets have all that their sources had committed at the start of the wait, or at a position of a log. See docs/design/positions.md. One thread. */
public final class TargetWait {
    /** The status of a wait whose time has run out. */
    public static final int TIMED_OUT = 504;

    /** The verdicts are read again so often, so that a stopped part ends the wait. */
    private static final long LOOK_MS = 250;

    private static final long DEPLOYMENTS_AGE_MS_MAX = 300_000;

    private final ConnectWorker worker;
    private final String name;
    private final List<String> tables;
    private final @Nullable String position;

    /**
     * @param name of a pipeline, or of a part on the way to the tables
     * @param tables empty for all
     * @param position in the log of the tables' source; null for the present end of all sources
     */
    public TargetWait(ConnectWorker worker, String name, List<String> tables, @Nullable String position) {
        this.position = position;
        this.worker = worker;
        this.name = name;
        this.tables = tables;
    }

    /**
     * Returns the topics of the tables, once they have all changes.
     *
     * @throws RequestRefusedException when a part on the way is stopped, or the time has run out
     */
    public List<String> await(long timeoutMs) throws InterruptedException {
        PositionStore positions = worker.worker().storage().positions();
        if (positions == null) {
            throw RequestRefusedException.conflict("the worker has no topic of positions: its log names the cause");
        }
        long startMs = nowMs();
        AwaitedTables awaited = look();
        Evidence evidence = new Evidence(
                positions,
                position == null
                        ? null
                        : AwaitedPosition.of(
                                position,
                                name,
                                awaited.sources(),
                                worker.worker().plugins().ends()::source));
        evidence.ask(awaited);
        for (long lookedMs = startMs, askedMs = startMs; ; ) {
            long version = positions.version();
            AwaitedTables pending = awaited.pending(evidence::behind);
            if (pending.ways().isEmpty()) {
                return awaited.ways().stream()
                        .map(way -> way.table().name())
                        .distinct()
                        .toList();
            }
            long leftMs = startMs + timeoutMs - nowMs();
            if (leftMs <= 0) {
                throw new RequestRefusedException(TIMED_OUT, "still waiting for " + evidence.describe(pending))
                        .as(Code.STALLED);
            }
            positions.awaitChange(version, Math.min(leftMs, LOOK_MS));
            if (Math.abs(nowMs() - lookedMs) >= LOOK_MS) {
                awaited = look();
                lookedMs = nowMs();
            }
            // A part that has started since, or a worker that reads a compacted topic, may have missed the request.
            if (Math.abs(nowMs() - askedMs) >= SinkReceipts.REPEAT_MS || evidence.needsRequest(awaited)) {
                evidence.ask(awaited);
                askedMs = nowMs();
            }
        }
    }

    private AwaitedTables look() {
        List<Deployment> all = new Annotations(worker).deployments(DEPLOYMENTS_AGE_MS_MAX);
        Deployment owner = DeployedPipeline.ownerOf(name, all)
                .orElseThrow(() -> RequestRefusedException.notFound(
                        DeployedPipeline.unknown(worker, name).getMessage()));
        List<TableWay> ways = Verdicts.waysOf(worker.worker(), all, owner, nowMs()).stream()
                .filter(way -> way.isStandIn()
                        || name.equals(owner.name())
                        || name.equals(way.table().part())
                        || way.before().stream().anyMatch(part -> name.equals(part.connector())))
                .toList();
        if (ways.isEmpty()) {
            throw RequestRefusedException.conflict(
                    name + " leads to no table of a sink, so there is nothing to wait for");
        }
        AwaitedTables awaited = AwaitedTables.select(ways, tables);
        awaited.requireOpenWays();
        return awaited;
    }

    private long nowMs() {
        return worker.clock().millis();
    }
}
