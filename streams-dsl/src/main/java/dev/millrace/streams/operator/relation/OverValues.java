package dev.millrace.streams.operator.relation;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.relation.Frames.Span;
import dev.millrace.streams.operator.relation.store.RowStore;
import dev.millrace.streams.operator.relation.store.RowTree;
import dev.millrace.streams.plan.relation.OverCall;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the calls for the rows of one partition, which must not change meanwhile. A row's <em>state</em> has a value for each call. It says
 * more than the result does, such as all digits of a sum of floats, so that the next row's state follows from it.
 */
final class OverValues {
    private final RowTree tree;
    private final List<OverCall> calls;
    private final Frames frames;
    private final Summaries summaries;

    OverValues(RowStore store, RowTree tree, List<OverCall> calls) {
        this.tree = tree;
        this.calls = calls;
        this.frames = new Frames(tree);
        this.summaries = new Summaries(store, tree, calls);
        summaries.refresh();
    }

    /** Returns a row with the results of a state behind it. */
    static @Nullable Object[] resultOf(List<OverCall> calls, @Nullable Object[] row, byte[] state) {
        @Nullable Object[] values = StoredRows.read(state, 0);
        for (int at = 0; at < values.length; at++) {
            Object value = values[at];
            values[at] = switch (calls.get(at).kind()) {
                case SUM ->
                    value == null ? null : Sums.result(value, calls.get(at).result());
                case NTH_VALUE, LAST_VALUE -> value instanceof List<?> found ? found.get(0) : null;
                default -> value;
            };
        }
        return Rows.concat(row, values);
    }

    /** See {@link Frames#isNear}. */
    boolean isNear(long row, long change) {
        return Math.abs(row - change) <= 1 || calls.stream().anyMatch(call -> frames.isNear(call, row, change));
    }

    byte[] stateOf(long row) {
        @Nullable Object[] values = new Object[calls.size()];
        for (int at = 0; at < values.length; at++) {
            values[at] = stateOf(at, frames.of(calls.get(at), row));
        }
        return StoredRows.toBytes(values);
    }

    private @Nullable Object stateOf(int at, List<Span> frame) {
        OverCall call = calls.get(at);
        long rows = 0;
        for (Span part : frame) {
            rows += part.size();
        }
        return switch (call.kind()) {
            case COUNT ->
                call.argument() == null ? Long.valueOf(rows) : Objects.requireNonNullElse(summary(at, frame), 0L);
            case SUM, MIN, MAX -> summary(at, frame);
            case STRING_AGG -> joined(call, frame);
            case RANK -> Long.valueOf(rows + 1);
            case DENSE_RANK -> ((List<?>) requireNonNull(summary(at, frame))).get(0);
            case NTH_VALUE -> pick(call, frame, call.nth() - 1);
            case LAST_VALUE -> pick(call, frame, Math.max(0, rows - 1));
        };
    }

    private @Nullable Object summary(int call, List<Span> frame) {
        Object summary = null;
        for (Span part : frame) {
            summary = summaries.merge(call, summary, summaries.of(call, part.from(), part.to()));
        }
        return summary;
    }

    /** Returns a list of the value behind some rows of a frame, or else by how much the frame is too short. */
    private Object pick(OverCall call, List<Span> frame, long skipped) {
        long left = skipped;
        for (Span part : frame) {
            if (left < part.size()) {
                return Collections.singletonList(argument(call, part.from() + left));
            }
            left -= part.size();
        }
        return left;
    }

    private @Nullable String joined(OverCall call, List<Span> frame) {
        var text = new JoinedText();
        for (Span part : frame) {
            for (long row = part.from(); row < part.to() && text.hasRoom(); row++) {
                if (argument(call, row) instanceof List<?> item) {
                    text.add(item);
                }
            }
        }
        return text.result();
    }

    private @Nullable Object argument(OverCall call, long row) {
        return tree.get(row).row()[requireNonNull(call.argument())];
    }
}
