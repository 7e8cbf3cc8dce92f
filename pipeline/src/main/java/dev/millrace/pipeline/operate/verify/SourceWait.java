package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus.Phase;
import dev.millrace.rows.contract.end.SettingRole;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Waits until sources have sent the changes that a verification may have read from them directly. */
final class SourceWait {

    /** A source with longer pauses is not waited for. */
    private static final long PAUSE_MS_MAX = 120_000;

    /** The age of published figures, and the time from a source's poll to its commit. */
    private static final long SLACK_MS = 4_000;

    private static final long SLACK_MS_PER_TABLE = 50;
    private static final long USUAL_POLL_MS = 5_000;

    /** A mirror may pause for ten comparisons, between two of them. */
    private static final int READINGS_PER_COMPARISON = 12;

    private final RunningWorker worker;
    private final boolean isLive;
    private final PartWatch parts;
    private final Pulse pulse;
    private final InstantSource clock;

    SourceWait(OperationContext context, Pulse pulse) {
        this.worker = context.worker().worker();
        this.parts = new PartWatch(context);
        this.isLive = context.isLive();
        this.pulse = pulse;
        this.clock = context.clock();
    }

    long nowMs() {
        return clock.millis();
    }

    /** Returns whether a source looks for some changes only now and then, or at its start. */
    boolean pauses(DeployedPart source) {
        MirrorFigures mirror = worker.statuses().mirror(source.connector());
        return mirror == null || !mirror.allAre(Phase.FOLLOWING);
    }

    /** Waits until sources have once reached the end of their input. */
    void awaitFirstRows(List<DeployedPart> sources) throws InterruptedException {
        for (DeployedPart source : isLive ? sources : List.<DeployedPart>of()) {
            while (parts.standstill(source.connector()) == null
                    && worker.startOrder().isBehind(source.connector())) {
                pulse.pause(source.connector() + " to read its input");
            }
        }
    }

    /**
     * Waits until no difference is left, or the sources have sent all changes up to the end of the reading.
     *
     * @param stillDiffers reads the new records
     */
    void awaitChanges(
            Findings findings, BooleanSupplier stillDiffers, List<DeployedPart> sources, long startMs, long endMs)
            throws InterruptedException {
        // A new record is no excuse where the sink does not write it.
        if (findings.hasBacklog() || !stillDiffers.getAsBoolean()) {
            return;
        }
        long limitMs = endMs + PAUSE_MS_MAX + READINGS_PER_COMPARISON * (endMs - startMs) + SLACK_MS;
        for (DeployedPart source : isLive ? sources : List.<DeployedPart>of()) {
            for (boolean hasSent = false; stillDiffers.getAsBoolean() && !hasSent; ) {
                String standstill = parts.standstill(source.connector());
                if (standstill != null || nowMs() > limitMs) {
                    findings.onBacklog(
                            source.connector() + " is " + Objects.requireNonNullElse(standstill, "behind its source"));
                    break;
                }
                hasSent = hasSent(source, endMs, findings);
                if (!hasSent) {
                    pulse.pause("the changes of " + source.connector() + " that may be on their way");
                }
            }
        }
    }

    private boolean hasSent(DeployedPart source, long untilMs, Findings findings) {
        Map<String, String> config = worker.secrets().resolve(source.config());
        boolean isMirror = Mirror.isEnabled(config);
        List<String> settings = isMirror
                ? List.of(Mirror.INTERVAL_MS)
                : worker.plugins().source(config).settings(SettingRole.POLL_INTERVAL);
        long pauseMs = settings.stream()
                .flatMap(setting -> Stream.ofNullable(config.get(setting)))
                .mapToLong(value -> Long.parseLong(value.strip()))
                .findFirst()
                .orElse(USUAL_POLL_MS);
        if (pauses(source) && (pauseMs < 0 || pauseMs > PAUSE_MS_MAX)) {
            findings.note(source.connector()
                    + (pauseMs < 0 ? " does not follow its source" : " reads its source every " + pauseMs / 1000 + " s")
                    + ", so newer changes count as differences");
            return pauseMs < 0 || nowMs() >= untilMs + SLACK_MS;
        }
        if (!isMirror) {
            return nowMs() >= untilMs + 2 * pauseMs + SLACK_MS;
        }
        MirrorFigures mirror = worker.statuses().mirror(source.connector());
        return mirror != null
                && mirror.delayMs() != null
                && mirror.allAre(Phase.FOLLOWING, Phase.COMPARED)
                && nowMs() - mirror.delayMs()
                        >= untilMs
                                + SLACK_MS
                                + SLACK_MS_PER_TABLE * mirror.phases().size();
    }
}
