package dev.millrace.streams.operator.rank;

import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.plan.Ranking;
import dev.millrace.streams.state.ChangelogFormat;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.StoreSetup;
import dev.millrace.streams.state.table.TableOwner;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Bytes;

/** The groups of one task. Those in use stay in memory until the engine needs it. */
final class GroupStore implements RestorableStore, TableOwner {

    private final Ranking ranking;
    private final ChangelogFormat format;
    private final Comparator<Candidate> order;
    private final RowTable table;
    private final Map<Bytes, Group> groups = new HashMap<>();

    /** For each upstream partition, a time before which no open row ends. It saves scans over deleted rows. */
    private final Map<Integer, Long> firstOpenEndsMs = new HashMap<>();

    private long heapBytes;

    GroupStore(StoreSetup setup, Ranking ranking, ChangelogFormat format) {
        this.ranking = ranking;
        this.format = format;
        this.order = Candidate.bestFirst(this::compareValues);
        this.table = new RowTable(setup.tables().open(setup.topic(), this), setup.changelog());
    }

    /** Applies the change, and closes the rows that its sender has declared final. */
    void apply(RowChange change, long timestampMs) {
        RowId id = change.id();
        Group group = checkOut(id.group());
        group.update(id, change.value(), timestampMs);
        checkIn(group);
        if (id.endMs() != RowId.NO_END) {
            long firstEndMs = Math.min(id.endMs(), firstOpenEndsMs.getOrDefault(id.partition(), 0L));
            if (firstEndMs <= change.closeTimeMs()) {
                table.forEachOpen(id.partition(), firstEndMs, change.closeTimeMs(), open -> close(open, timestampMs));
                firstEndMs = change.closeTimeMs() + 1;
            }
            firstOpenEndsMs.put(id.partition(), firstEndMs);
        }
    }

    /** Returns the best N rows of a group in their order. */
    List<Candidate> best(Bytes name, long timestampMs) {
        Group group = checkOut(name);
        List<Candidate> best = group.best(timestampMs);
        if (best.isEmpty()) {
            groups.remove(name);
        } else {
            checkIn(group);
        }
        return best;
    }

    /** A failure ends the task whatever the policy, since the group is half changed. */
    private int compareValues(Object one, Object other) {
        try {
            return ranking.order().compare(one, other);
        } catch (RuntimeException e) {
            throw new RecordFailedException(
                    "The comparator of topN '" + ranking.ranks().name() + "' failed (" + e
                            + "): make it accept any two values of the table.",
                    e);
        }
    }

    private void close(RowId id, long timestampMs) {
        Group group = checkOut(id.group());
        group.close(id, timestampMs);
        checkIn(group);
    }

    /** Returns a group that is about to change. Its heap is not counted until {@link #checkIn}. */
    private Group checkOut(Bytes name) {
        Group group = groups.get(name);
        if (group == null) {
            group = new Group(name, ranking.size(), order, table, format);
            groups.put(name, group);
        } else {
            heapBytes -= group.heapBytes();
        }
        return group;
    }

    private void checkIn(Group group) {
        heapBytes += group.heapBytes();
    }

    @Override
    public void restore(List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> table.restore(record.key(), record.value()));
    }

    @Override
    public String name() {
        return ranking.rows().name();
    }

    @Override
    public String layout() {
        return ranking.rows().layout();
    }

    @Override
    public boolean hasCache() {
        return true;
    }

    @Override
    public long cachedBytes() {
        return heapBytes;
    }

    @Override
    public void evict() {
        groups.clear();
        heapBytes = 0;
    }
}
