package dev.millrace.streams.testing;

import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.MemoryStorage;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.Tables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The local state of one task in a test. Its checkpoints outlive the task, as files do. */
final class StoredTables implements Tables {

    private final TopicLog log;
    private final int partition;
    /** By changelog, or by the name of a store without one. */
    private final Map<String, Table> tables = new HashMap<>();

    private record Table(boolean logged, MemoryStorage storage, TableOwner owner, ByteTable rows) {

        /** As in an application, a table that has spilled or whose layout has changed is restored from its changelog. */
        boolean canContinueAs(TableOwner next) {
            Checkpoint checkpoint = storage.checkpoint();
            return owner.layout().equals(next.layout()) && (checkpoint == null || !checkpoint.isSpill());
        }

        /** Continues from the checkpoint, if there is one. Returns the offset to restore from. */
        int resume() {
            Checkpoint checkpoint = storage.checkpoint();
            if (checkpoint == null) {
                return 0;
            }
            owner.onResume(checkpoint.attributes());
            return (int) checkpoint.offset();
        }
    }

    StoredTables(TopicLog log, int partition) {
        this.log = log;
        this.partition = partition;
    }

    @Override
    public ByteTable open(@Nullable String changelog, TableOwner owner) {
        String name = changelog != null ? changelog : owner.name();
        Table earlier = tables.get(name);
        MemoryStorage storage =
                earlier != null && earlier.canContinueAs(owner) ? earlier.storage() : new MemoryStorage();
        var rows = new ByteTable(storage, owner);
        tables.put(name, new Table(changelog != null, storage, owner, rows));
        return rows;
    }

    /** Fills the stores of a new task from their checkpoints and the rest of their changelogs. */
    void restore(Map<String, RestorableStore> changelogs) {
        tables.values().stream().filter(table -> !table.logged()).forEach(Table::resume);
        changelogs.forEach((topic, store) -> {
            List<ConsumerRecord<byte[], byte[]>> records = changelog(topic);
            Table table = tables.get(topic);
            int start = table == null ? 0 : table.resume();
            store.onRestoreStart(start, records.size());
            if (start < records.size()) {
                store.restore(records.subList(start, records.size()));
            }
            store.onRestoreEnd();
        });
    }

    /**
     * Writes the tables, whose changes must be committed, and frees their memory.
     *
     * @param all false for only the tables without a changelog
     */
    void checkpoint(long nowMs, boolean all) {
        tables.forEach((name, table) -> {
            if (all || !table.logged()) {
                table.rows()
                        .checkpoint(
                                Uuid.ZERO_UUID, table.logged() ? changelog(name).size() : 0, nowMs, true);
            }
        });
    }

    long memoryBytes() {
        return tables.values().stream()
                .mapToLong(table -> table.rows().memoryBytes())
                .sum();
    }

    private List<ConsumerRecord<byte[], byte[]>> changelog(String topic) {
        return log.of(new TopicPartition(topic, partition));
    }
}
