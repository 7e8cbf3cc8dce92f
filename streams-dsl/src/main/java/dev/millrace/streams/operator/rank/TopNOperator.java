package dev.millrace.streams.operator.rank;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.plan.Ranking;
import dev.millrace.streams.state.StateEntry;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Ranks the rows of each group. The ranks of a changed group are computed at the flush, and those that differ from the stored ones are sent. */
final class TopNOperator extends StoredTable {

    private final RankFormat format;
    private final GroupStore groups;
    private final int size;
    private final BooleanSupplier mayBeReplay;

    /** The groups that have changed since they were ranked. */
    private final Map<Bytes, Changes> changed = new LinkedHashMap<>();

    /** Sums up the changes of a group. After a replay, the stored ranks may differ from the delivered ones, so all are sent. */
    private static final class Changes {
        long newestMs;
        boolean replayed;
        boolean replayedDeletion;
    }

    TopNOperator(OperatorSetup setup, Ranking ranking, RankFormat format) {
        super(setup, format.ranksStore());
        this.format = format;
        this.size = ranking.size();
        this.mayBeReplay = setup.replayCheck();
        this.groups = setup.openStore(ranking.rows(), rows -> new GroupStore(rows, ranking, format.rows));
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        var group = (Bytes) key;
        RowChange change = RowChange.decode(group, (byte[]) value);
        groups.apply(change, timestampMs);
        Changes changes = changed.computeIfAbsent(group, first -> new Changes());
        changes.newestMs = Math.max(changes.newestMs, timestampMs);
        if (mayBeReplay.getAsBoolean()) {
            changes.replayed = true;
            changes.replayedDeletion |= change.value() == null;
        }
        if (changed.size() > store.dirtyMax()) {
            rankFirst();
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        while (!changed.isEmpty()) {
            rankFirst();
            if (timeIsUp.getAsBoolean()) {
                return changed.isEmpty();
            }
        }
        return true;
    }

    private void rankFirst() {
        Bytes group = changed.keySet().iterator().next();
        Changes changes = requireNonNull(changed.remove(group));
        IntFunction<Object> keys = format.ranksOf(group);
        int rank = 1;
        for (Candidate row : groups.best(group, changes.newestMs)) {
            StateEntry entry = store.findOrAdd(keys.apply(rank++), StateEntry.NO_WINDOW);
            byte[] ranked = RankFormat.rankedBytes(row.id().key(), row.bytes());
            if (changes.replayed || !Arrays.equals(store.valueBytes(entry), ranked)) {
                update(entry, format.readRanked(ranked), changes.newestMs);
            }
        }
        while (changes.replayedDeletion && rank <= size) {
            update(store.findOrAdd(keys.apply(rank++), StateEntry.NO_WINDOW), null, changes.newestMs);
        }
        for (StateEntry entry = entryOf(keys.apply(rank)); entry != null; entry = entryOf(keys.apply(++rank))) {
            update(entry, null, changes.newestMs);
        }
    }

    private void update(StateEntry entry, @Nullable Object value, long timestampMs) {
        store.update(entry, value, Math.max(timestampMs, entry.timestampMs()));
    }
}
