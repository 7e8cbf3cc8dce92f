package dev.millrace.streams.runtime;

import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.runtime.task.FollowedChangelog;
import dev.millrace.streams.runtime.task.LocalTable;
import dev.millrace.streams.runtime.task.RestoreMemory;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.table.ChangelogExtent;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Restores stores from their changelogs, for all tasks of a thread.
 *
 * <p>A changelog is read up to its end for {@code read_uncommitted} consumers, but only committed records are applied. The
 * end for {@code read_committed} consumers is not enough: a transaction may be decided, and its offsets visible, while its
 * marker in the changelog is still missing, and its records would be lost.
 */
final class ChangelogReader implements AutoCloseable {

    static final long LOG_END = -1;

    private final Engine engine;
    private final Admin admin;
    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Restoration> restorations = new HashMap<>();

    /** Changelogs that are read, and whose tables may still write their last rows. */
    private final Map<TopicPartition, Restoration> ending = new HashMap<>();

    /** The last state of each restoration, also after its end. */
    private final Map<TopicPartition, StateLag> lags = new HashMap<>();

    ChangelogReader(Engine engine, Admin admin, Consumer<byte[], byte[]> consumer) {
        this.engine = engine;
        this.admin = admin;
        this.consumer = consumer;
    }

    /** The restoration of one changelog partition. */
    private static final class Restoration {
        final RestorableStore store;
        final @Nullable LocalTable table;
        final @Nullable FollowedChangelog followed;
        long end;
        boolean positioned;

        Restoration(RestorableStore store, @Nullable LocalTable table, @Nullable FollowedChangelog followed, long end) {
            this.followed = followed;
            this.table = table;
            this.store = store;
            this.end = end;
        }

        long start(ChangelogExtent extent) {
            if (followed != null) {
                return followed.continueIn(extent);
            }
            return table == null ? extent.start() : table.resume(extent, System.currentTimeMillis());
        }
    }

    boolean idle() {
        return restorations.isEmpty() && ending.isEmpty();
    }

    /**
     * Starts the restoration of a store, from the checkpoint of its table if it has one, up to an offset or to {@link #LOG_END}.
     *
     * @param followed the position of a store that a standby has filled; null for a new store
     */
    void add(
            TopicPartition changelog,
            RestorableStore store,
            @Nullable LocalTable table,
            @Nullable FollowedChangelog followed,
            long end) {
        restorations.put(changelog, new Restoration(store, table, followed, end));
        lags.remove(changelog);
    }

    /** Returns null until the restoration knows its offsets. */
    @Nullable
    StateLag lagOf(TopicPartition changelog) {
        return lags.get(changelog);
    }

    /** Stops the restoration of tasks that are gone. */
    void remove(Collection<TopicPartition> changelogs) {
        ending.keySet().removeAll(changelogs);
        if (restorations.keySet().removeAll(changelogs)) {
            assign();
        }
    }

    /** Returns an estimate of the records to read. */
    long remaining() {
        long remaining = 0;
        for (Map.Entry<TopicPartition, Restoration> each : restorations.entrySet()) {
            Restoration restoration = each.getValue();
            if (restoration.positioned) {
                remaining += Math.max(0, restoration.end - consumer.position(each.getKey()));
            }
        }
        return remaining;
    }

    /**
     * Reads some records.
     *
     * @return the changelogs that are complete
     */
    Set<TopicPartition> step(Duration wait) throws InterruptedException {
        if (!restorations.isEmpty()) {
            read(wait);
            keepWithinMemory();
        }
        var done = new HashSet<TopicPartition>();
        ending.forEach((changelog, restoration) -> {
            LocalTable table = restoration.table;
            if (table == null || restorations.isEmpty() || !table.rows.isWriting()) {
                if (table != null) {
                    table.rows.awaitDetached();
                }
                restoration.store.onRestoreEnd();
                done.add(changelog);
            }
        });
        ending.keySet().removeAll(done);
        return done;
    }

    private void read(Duration wait) throws InterruptedException {
        positionNew();
        ConsumerRecords<byte[], byte[]> polled = remaining() == 0 ? ConsumerRecords.empty() : consumer.poll(wait);
        for (TopicPartition changelog : polled.partitions()) {
            Restoration restoration = restorations.get(changelog);
            if (restoration != null) {
                apply(restoration, polled.records(changelog));
            }
        }
        restorations.forEach((changelog, restoration) -> {
            long position = consumer.position(changelog);
            lags.put(changelog, new StateLag(Math.max(0, restoration.end - position), restoration.end));
            if (restoration.table != null) {
                restoration.table.advance(Math.min(position, restoration.end));
            }
            if (position >= restoration.end) {
                if (restoration.table != null) {
                    restoration.table.onRestoreEnd(System.currentTimeMillis());
                }
                ending.put(changelog, restoration);
            }
        });
        if (restorations.keySet().removeAll(ending.keySet())) {
            assign();
        }
    }

    private void keepWithinMemory() {
        List<LocalTable> tables = Stream.concat(restorations.values().stream(), ending.values().stream())
                .map(restoration -> restoration.table)
                .filter(Objects::nonNull)
                .toList();
        RestoreMemory.keepWithin(engine.state.budget(), tables);
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }

    private void apply(Restoration restoration, List<ConsumerRecord<byte[], byte[]>> polled) {
        // Only an input topic that serves as a changelog has records without a key.
        var records = polled.stream()
                .filter(record -> record.offset() < restoration.end && record.key() != null)
                .toList();
        if (!records.isEmpty()) {
            restoration.store.restore(records);
            engine.counters().restored.add(records.size());
            engine.inputGaps().onState();
        }
    }

    private void assign() {
        consumer.assign(restorations.keySet());
    }

    private void positionNew() throws InterruptedException {
        var fresh = new HashMap<>(restorations);
        fresh.values().removeIf(restoration -> restoration.positioned);
        if (fresh.isEmpty()) {
            return;
        }
        assign();
        var lookup = new ChangelogLookup(admin, fresh.keySet());
        for (Map.Entry<TopicPartition, Restoration> each : fresh.entrySet()) {
            Restoration restoration = each.getValue();
            ChangelogExtent extent = lookup.extent(each.getKey(), restoration.end, engine.settings.exactlyOnce());
            long start = restoration.start(extent);
            if (start > extent.start()) {
                engine.inputGaps().onState();
            }
            consumer.seek(each.getKey(), start);
            restoration.end = extent.end();
            restoration.positioned = true;
            restoration.store.onRestoreStart(start, restoration.end);
        }
    }
}
