package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.sink.offset.KeyLogs;
import dev.millrace.connector.jdbc.sink.offset.KeySet;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Deletes former rows: rows that an earlier topic has written to a table, and that no present topic has written again. In the {@link KeyLogs}, the key of a
 * former row is in a sealed log (the closed log of an earlier topic), but in no live log (the log of a present topic).
 */
final class JdbcFormerRows implements FormerRows {

    private final JdbcTarget target;
    private final KeyLogs logs;
    private final List<KeyLogs.Log> sealed;
    private final KeyLogs.Origin origin;
    private @Nullable KeySet candidates;
    private long formerCount;
    private List<KeyLogs.End> checkedEnds = List.of();

    /** @param sealed sealed logs that all have the same topic id, table and key columns */
    JdbcFormerRows(JdbcTarget target, KeyLogs logs, List<KeyLogs.Log> sealed) {
        this.target = target;
        this.logs = logs;
        this.sealed = sealed;
        this.origin = sealed.get(0).origin();
    }

    @Override
    public String topic() {
        return origin.topic();
    }

    @Override
    public String topicId() {
        return origin.topicId();
    }

    @Override
    public String table() {
        return new TableName(origin.table()).toString();
    }

    @Override
    public boolean hasOtherInput(long checksum) {
        return logs.inputs().getOrDefault(topicId(), checksum) != checksum;
    }

    private KeySet candidates() {
        if (candidates == null) {
            candidates = target.query(handle -> keys(handle, sealed));
            formerCount = candidates.size();
        }
        return candidates;
    }

    @Override
    public void keep(TargetRow row) {
        candidates().remove(hash(row));
    }

    @Override
    public boolean areMostlyMissing() {
        candidates = new KeySet(candidates().stream().toArray()); // Frees the memory of the kept keys.
        return candidates.size() > formerCount / 2;
    }

    @Override
    public boolean areAnyMissing() {
        return candidates().size() > 0 || hasOverflowed();
    }

    private boolean hasOverflowed() {
        return target.query(handle ->
                Stream.concat(sealed.stream(), live(handle).stream()).anyMatch(log -> logs.hasOverflowed(handle, log)));
    }

    @Override
    public Removal remove() {
        if (hasOverflowed()) {
            return new Removal(0, "it has too many keys to keep track of");
        }
        if (candidates().size() == 0) {
            return new Removal(0, null);
        }
        if (!hasLiveKeysAsWritten()) {
            return new Removal(0, "its keys differ from those that were written");
        }
        long found = removeOnce();
        long left = found;
        // A foreign key from the table to itself blocks the delete of a parent until its children are gone. So repeat
        // the scan for as long as each pass leaves fewer former rows.
        for (long before = Long.MAX_VALUE; left > 0 && left < before; left = removeOnce()) {
            before = left;
        }
        return new Removal(found - left, left == 0 ? null : "other rows refer to them, or the database refuses");
    }

    /**
     * Returns whether the table has every key of the live logs exactly as the sink wrote it. If not, deleting is unsafe. For example, in a database that
     * ignores case, an upsert of the key {@code A} updates the former row {@code a} and keeps that spelling. The row is then current, but would still look like
     * a former row.
     */
    private boolean hasLiveKeysAsWritten() {
        if (!target.query(this::live).stream()
                .allMatch(log -> log.origin().key().equals(origin.key()))) {
            return false;
        }
        KeySet missing = target.query(this::liveKeys);
        target.readKeys(origin, row -> missing.remove(hash(row)));
        // Read the live keys again: a key may be missing from the table because a task has deleted it during the scan.
        return missing.stream().noneMatch(target.query(this::liveKeys)::contains);
    }

    /** Scans the table once and deletes the former rows. Returns how many it has tried to delete. */
    private long removeOnce() {
        target.query(this::liveKeys).stream().forEach(candidates()::remove);
        var found = new AtomicLong();
        try (TargetRepair repair = target.repair(this::requireUnwritten)) {
            target.readKeys(origin, row -> {
                if (candidates().contains(hash(row))) {
                    found.incrementAndGet();
                    repair.remove(row);
                }
            });
            repair.finish();
        }
        return found.get();
    }

    /**
     * Runs at the start of each transaction of deletes. It locks the sink's stored offsets until that transaction ends, and throws if a task has meanwhile
     * written one of the keys that are to be deleted.
     */
    private void requireUnwritten(Handle handle) {
        logs.lock(handle);
        List<KeyLogs.End> ends = live(handle).stream()
                .flatMap(log -> logs.end(handle, log).stream())
                .toList();
        if (!ends.equals(checkedEnds) && liveKeys(handle).stream().anyMatch(candidates()::contains)) {
            throw new ConnectException("a former row of table " + table() + " has just been written again");
        }
        checkedEnds = ends;
    }

    /** Returns the live logs of the table: all its logs that are not sealed, including those of other connectors. */
    private List<KeyLogs.Log> live(Handle handle) {
        return logs.all(handle).stream()
                .filter(log -> log.origin().table().equals(origin.table()) && !log.isSealed())
                .toList();
    }

    private KeySet liveKeys(Handle handle) {
        return keys(handle, live(handle));
    }

    private KeySet keys(Handle handle, List<KeyLogs.Log> some) {
        return new KeySet(
                some.stream().flatMapToLong(log -> logs.keys(handle, log)).toArray());
    }

    private static long hash(TargetRow row) {
        return KeySet.hash(row.values(), row.layout().keys());
    }

    @Override
    public void forget() {
        logs.forget(sealed::contains);
    }
}
