package dev.millrace.cli.offsets;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes a connector's offsets once: stops it, saves the offsets, writes the new ones, and restores its state. The connector
 * stays stopped when a failure leaves its offsets in doubt.
 */
public final class OffsetChange {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The result.
     *
     * @param offsets the offsets before the change, so that the JSON form is an input that reverts it
     */
    public record Report(
            boolean applied,
            List<Positions.Move> moves,
            List<OffsetEntry> offsets,
            List<StatusWatch.Observed> connectors,
            List<String> notes,
            List<String> errors) {}

    private final String name;
    private final StatusWatch watch;
    private final Connectors connectors;
    private final OffsetClient offsets;
    private final List<String> notes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private List<Positions.Move> moves = List.of();
    private boolean applied;
    private boolean inDoubt;

    public OffsetChange(String name, StatusWatch watch) {
        this.name = name;
        this.watch = watch;
        this.connectors = new Connectors(watch.client());
        this.offsets = new OffsetClient(watch.client(), name);
    }

    /** Checks a target and returns its effect. Changes nothing. */
    public Report plan(OffsetTarget target, @Nullable Long timeMs) {
        findMoves(target, timeMs);
        if (connectors.summary(name).state() == TargetState.RUNNING) {
            notes.add(
                    name
                            + " is running, and may have read past its last commit: a change may then replay more than shown. For exact figures, stop it first");
        }
        return report(List.of());
    }

    public Report run(OffsetTarget target, @Nullable Long timeMs) throws InterruptedException {
        // An impossible target is refused before the connector stops.
        findMoves(target, timeMs);
        TargetState state = connectors.summary(name).state();
        try {
            stop(state);
            // The tasks have committed once more.
            findMoves(target, timeMs);
            if (!moves.isEmpty()) {
                write();
            }
        } catch (RestException | UserError e) {
            errors.add((inDoubt ? "the offsets may be changed: " : "the offsets are not changed: ") + e.getMessage());
        }
        return report(restore(state));
    }

    private void findMoves(OffsetTarget target, @Nullable Long timeMs) {
        Positions present = offsets.read(timeMs);
        moves = present.movesTo(target.offsets(present));
    }

    private void stop(TargetState state) throws InterruptedException {
        if (state != TargetState.STOPPED) {
            watch.progress()
                    .accept("stopping " + name + "; if this command is interrupted, use millrace "
                            + Connectors.verb(state));
            connectors.setTarget(name, TargetState.STOPPED);
        }
        var stopping = new StatusWatch(
                watch.client(),
                watch.timeout().isZero() ? STOP_TIMEOUT : watch.timeout(),
                Duration.ZERO,
                watch.progress());
        if (!stopping.await(Map.of(name, TargetState.STOPPED)).get(0).reached()) {
            throw new UserError("the connector has not stopped in time: raise --wait");
        }
    }

    private void write() throws InterruptedException {
        Integer saved = watch.client().isMillrace() ? offsets.save(previous()) : null;
        String undo = saved == null
                ? "Kafka Connect keeps no history; to undo, pass this to offsets set --file: "
                        + new ObjectMapper().valueToTree(Map.of("offsets", previous()))
                : "saved as offset change " + saved + " for millrace offsets undo";
        notes.add(undo);
        inDoubt = true;
        try {
            notes.add(offsets.write(moves.stream()
                    .map(move -> new OffsetEntry(move.partition(), move.to()))
                    .toList()));
            applied = true;
            inDoubt = false;
        } catch (RestException e) {
            // After a timeout, the worker may still write.
            boolean ended = e.status() != RestException.NO_ANSWER
                    && e.status() <= 500
                    && !String.valueOf(e.getMessage()).matches("(?is).*(timed out|not answer|no answer).*");
            if (ended && offsets.read(null).movesTo(previous()).isEmpty()) {
                inDoubt = false;
                notes.remove(undo);
                if (saved != null) {
                    offsets.forget(saved);
                }
            }
            throw e;
        }
    }

    private List<StatusWatch.Observed> restore(TargetState state) throws InterruptedException {
        if (inDoubt) {
            errors.add(name + " stays stopped: check millrace offsets get, then undo or resume");
            return List.of();
        }
        try {
            if (state != TargetState.STOPPED) {
                connectors.setTarget(name, state);
            }
            return watch.await(Map.of(name, state));
        } catch (RestException e) {
            errors.add(name + " may still be stopped, check millrace get: " + e.getMessage());
            return List.of();
        }
    }

    private List<OffsetEntry> previous() {
        return moves.stream()
                .map(move -> new OffsetEntry(move.partition(), move.from()))
                .toList();
    }

    private Report report(List<StatusWatch.Observed> observed) {
        return new Report(applied, moves, previous(), observed, notes, errors);
    }
}
