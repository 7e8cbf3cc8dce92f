package dev.millrace.connect.mirror;

import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyColumn;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes all rows of a mirror's source once, and then brings each topic up to date. The rows of a new topic are sent at once. All
 * others wait for the end of the reading, so a source that fails before it changes nothing.
 */
public final class Round {

    private static final Logger LOG = LoggerFactory.getLogger(Round.class);

    /** Takes the results in their order. */
    public interface Output {
        /** @param record null if only the offset moves */
        void accept(SourceRecord offset, @Nullable ProducerRecord<byte[], byte[]> record);
    }

    /** @param changing the offset of the topic's records */
    private record Table(Snapshot snapshot, boolean isNew, String key, SourceRecord changing) {}

    private record Update(Comparison comparison, SourceRecord done) {}

    private final TopicReader topics;
    private final Scratch scratch;
    private final MirrorOffsets offsets;
    private final MirrorRecords records;
    private final Output out;
    private final Set<String> known;
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private @Nullable Table last;
    private @Nullable Update update;
    private long compared;

    public Round(TopicReader topics, Scratch scratch, MirrorOffsets offsets, MirrorRecords records, Output out) {
        this.topics = topics;
        this.scratch = scratch;
        this.offsets = offsets;
        this.records = records;
        this.out = out;
        this.known = new LinkedHashSet<>(offsets.topics());
    }

    /** Takes a row, or the record that stands for an empty table, before and after its conversion. */
    public void add(SourceRecord record, ProducerRecord<byte[], byte[]> row) {
        Table table = table(row.topic(), record);
        if (table.isNew()) {
            if (row.value() != null) {
                table.snapshot().note(row);
            }
            out.accept(table.changing(), records.row(row, null));
        } else if (row.value() != null) {
            if (row.key() == null && offsets.wasPlainSource() && !known.contains(row.topic())) {
                throw new ConnectException(
                        "The rows of " + row.topic()
                                + " have no key, and were copied before their source was a mirror, so they would double; empty their targets, and start again from nothing (--fresh)");
            }
            table.snapshot().add(row);
            compared++;
        }
    }

    /** Returns the number of rows that wait for the end of the reading. */
    public long compared() {
        return compared;
    }

    /** Only one snapshot has rows in memory. */
    private Table table(String topic, @Nullable SourceRecord row) {
        if (last != null && last.snapshot().topic().equals(topic)) {
            return last;
        }
        if (last != null) {
            last.snapshot().flush();
        }
        last = tables.computeIfAbsent(topic, absent -> open(topic, row));
        return last;
    }

    /** With another key, all rows would be deleted, and the targets would then refuse the new ones. */
    private Table open(String topic, @Nullable SourceRecord first) {
        boolean isNew = topics.ends(topic).stream().allMatch(end -> end == 0);
        String before = offsets.key(topic);
        String key = first == null ? before : keyOf(first);
        if (!isNew && !before.isEmpty() && !before.equals(key)) {
            throw new ConnectException(Printable.line("The key of " + topic + " has changed from " + before + " to "
                    + key + "; restore it, or drop the targets' tables and start again from nothing (--fresh)"));
        }
        return new Table(new Snapshot(topic, scratch), isNew, key, MirrorOffsets.ofTopic(topic, key, ""));
    }

    private static String keyOf(SourceRecord row) {
        String column = KeyColumn.of(row);
        if (column != null) {
            return "[" + column + "]";
        }
        return row.key() == null
                ? "none"
                : Fields.areIn(row.key()) ? Fields.names(row.key()).toString() : "one value";
    }

    /** @param read the topics whose tables the source has read, with or without rows */
    public void endReading(List<String> read) {
        read.forEach(topic -> table(topic, null));
        known.removeAll(tables.keySet());
        if (!known.isEmpty()) {
            LOG.warn(
                    "The source has no table for {}, so its rows stay in the targets as they are; restore the table, or drop those targets.",
                    String.join(", ", known));
        }
    }

    /** Does a bounded part of the work after the reading. Returns whether more is left. */
    public boolean step() {
        if (update != null) {
            if (!update.comparison().step()) {
                out.accept(update.done(), null);
                update = null;
            }
        } else if (!tables.isEmpty()) {
            Table table = tables.values().iterator().next();
            Snapshot snapshot = table.snapshot();
            tables.remove(snapshot.topic());
            SourceRecord done = MirrorOffsets.ofTopic(snapshot.topic(), table.key(), snapshot.digest());
            if (table.isNew()) {
                out.accept(done, null);
            } else if (!offsets.has(done)) {
                update = new Update(
                        new Comparison(
                                snapshot, topics, scratch, records, record -> out.accept(table.changing(), record)),
                        done);
            }
        }
        return update != null || !tables.isEmpty();
    }
}
