package dev.millrace.operations.offsets;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Changes a connector's offsets once: stops it, saves the offsets, writes the new ones, and restores its state. The connector
 * stays stopped when a failure leaves its offsets in doubt.
 */
public final class OffsetChange {
    /**
     * The result.
     *
     * @param offsets the offsets before the change, so that the JSON form is an input that reverts it
     */
    public record Report(
            boolean applied,
            List<Positions.Move> moves,
            List<OffsetEntry> offsets,
            List<String> notes,
            List<String> errors) {}

    private final String name;
    private final OffsetAccess connector;
    private final List<String> notes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private List<Positions.Move> moves = List.of();
    private boolean applied;
    private boolean inDoubt;

    public OffsetChange(String name, OffsetAccess connector) {
        this.name = name;
        this.connector = connector;
    }

    /** Checks a target and returns its effect. Changes nothing. */
    public Report plan(OffsetTarget target) {
        findMoves(target);
        if (connector.state() == TargetState.RUNNING) {
            notes.add(name + " is running, and may have read past its last commit: a change may then replay more than"
                    + " shown. For exact figures, stop it first");
        }
        return report();
    }

    public Report run(OffsetTarget target) throws InterruptedException {
        // An impossible target is refused before the connector stops.
        findMoves(target);
        TargetState state = connector.state();
        try {
            connector.stop(state);
            // The tasks have committed once more.
            findMoves(target);
            if (!moves.isEmpty()) {
                write();
            }
        } catch (RuntimeException e) {
            errors.add((inDoubt ? "the offsets may be changed: " : "the offsets are not changed: ") + e.getMessage());
        }
        restore(state);
        return report();
    }

    private void findMoves(OffsetTarget target) {
        Positions present = connector.read(target.timeMs());
        moves = present.movesTo(target.offsets(present));
    }

    private void write() {
        Integer saved = connector.save(previous());
        String undo = saved == null
                ? "Kafka Connect keeps no history; to undo, pass this to offsets set --file: "
                        + new ObjectMapper().valueToTree(Map.of("offsets", previous()))
                : "saved as offset change " + saved + " for millrace offsets undo";
        notes.add(undo);
        inDoubt = true;
        try {
            notes.add(connector.write(moves.stream()
                    .map(move -> new OffsetEntry(move.partition(), move.to()))
                    .toList()));
            applied = true;
            inDoubt = false;
        } catch (RuntimeException e) {
            // After a timeout, the worker may still write.
            boolean ended = connector.isAnswer(e) && RequestRefusedException.codeOf(e) != Code.STALLED;
            if (ended && connector.read(null).movesTo(previous()).isEmpty()) {
                inDoubt = false;
                notes.remove(undo);
                if (saved != null) {
                    connector.forget(saved);
                }
            }
            throw e;
        }
    }

    private void restore(TargetState state) throws InterruptedException {
        if (inDoubt) {
            errors.add(name + " stays stopped: check millrace offsets get, then undo or resume");
            return;
        }
        try {
            connector.restore(state);
        } catch (RuntimeException e) {
            errors.add(name + " may still be stopped, check millrace get: " + e.getMessage());
        }
    }

    private List<OffsetEntry> previous() {
        return moves.stream()
                .map(move -> new OffsetEntry(move.partition(), move.from()))
                .toList();
    }

    private Report report() {
        return new Report(applied, moves, previous(), notes, errors);
    }
}
