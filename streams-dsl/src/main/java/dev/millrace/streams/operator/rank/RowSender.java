package dev.millrace.streams.operator.rank;

import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.operator.Backfill;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.RankStep;
import dev.millrace.streams.plan.Ranking;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Sends each change of a table to the row's group, and a deletion to the group that the row has left. */
final class RowSender extends Operator {

    private final TableOperator table;
    private final Ranking ranking;
    private final RankFormat format;
    private final Backfill backfill;
    private final int partition;

    /** The table's close time at the last flush, when no change of a closed window was held back. */
    private long closeTimeMs = EventClock.UNKNOWN;

    RowSender(OperatorSetup setup, RankStep.Send step) {
        super(setup);
        this.table = setup.parentTable(0);
        this.ranking = step.ranking();
        this.format = new RankFormat(setup, ranking);
        this.partition = setup.partition();
        this.backfill = setup.backfill(step.backfill(), this::process);
        if (ranking.grouping() != null) {
            table.sendOldValues(true);
        }
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        processChange(key, value, null, timestampMs);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        Bytes group = value == null ? null : groupOfNew(key, value);
        Bytes left = groupOfOld(key, before);
        if (left != null && !left.equals(group)) {
            send(left, key, null, timestampMs);
        }
        if (value != null && group != null) {
            send(group, key, format.rows.valueBytes(value), timestampMs);
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {

        if (backfill.isDone()) {
            closeTimeMs = table.closeTimeMs();
        }
        return true;
    }

    /** Returns null for a row that can't be ranked. A comparator that fails on it does so here, where the source record is known. */
    private @Nullable Bytes groupOfNew(Object key, Object value) {
        Object group;
        try {
            var unused = ranking.order().compare(value, value);
            if (ranking.grouping() == null) {
                return RankFormat.WHOLE_TABLE;
            }
            group = ranking.grouping().apply(key, value);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
            return null;
        }
        if (group == null) {
            context.droppedInvalid();
            return null;
        }
        return format.groupBytes(group);
    }

    private @Nullable Bytes groupOfOld(Object key, @Nullable Object before) {
        if (ranking.grouping() == null) {
            return RankFormat.WHOLE_TABLE;
        }
        Object group;
        try {
            group = before == null ? null : ranking.grouping().apply(key, before);
        } catch (RuntimeException e) {
            return null; // The failure was handled when this value was new, and the row is in no group.
        }
        return group == null ? null : format.groupBytes(group);
    }

    private void send(Bytes group, Object key, byte @Nullable [] value, long timestampMs) {
        Bytes keyBytes = Bytes.wrap(format.rows.keyBytes(key));
        RowId id = key instanceof Windowed<?> windowed
                ? new RowId(group, partition, windowed.window().end(), keyBytes)
                : new RowId(group, 0, RowId.NO_END, keyBytes);
        forward(group, new RowChange(id, value, closeTimeMs).encode(), timestampMs);
    }
}
