package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.SourceEvent.Read;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes all rows of some tables once, and then brings their topics up to date. The rows of a new topic are sent at once. All
 * others wait for the end of the reading, so a source that fails before it changes nothing.
 */
public final class Round {

    private static final Logger LOG = LoggerFactory.getLogger(Round.class);

    /** So many changes of a round are one group. */
    private static final int GROUP_RECORDS_MAX = 50_000;

    /** The means of one comparison at a time. */
    public record Workspace(TopicReader topics, Scratch scratch) {}

    private final class Table {
        final Snapshot snapshot;
        final Comparison comparison;
        final boolean isNew;
        TableKey key;
        boolean hasRecords;

        /** The offset of the topic's records. */
        SourceRecord changing;

        /** Whether the topic will have the snapshot's rows and no others. */
        boolean isWhole = kind != Read.Kind.RESUMED && kind != Read.Kind.CONTINUED;

        /** The topic's ends at the start of the reading; null if they are not known. */
        @Nullable
        List<Long> startEnds;

        @Nullable
        ProducerRecord<byte[], byte[]> definition;

        SourceEvent.@Nullable Offset done;

        @Nullable
        Rekeying rekeying;

        Table(Snapshot snapshot, boolean isNew) {
            this.snapshot = snapshot;
            this.isNew = isNew;
            this.key = offsets.key(snapshot.topic());
            this.changing = MirrorOffsets.changing(snapshot.topic(), key);
            this.comparison = new Comparison(
                    snapshot, workspace.topics(), workspace.scratch(), records, record -> send(changing, record));
        }
    }

    private final Read.Kind kind;
    private final Workspace workspace;
    private final MirrorOffsets offsets;
    private final MirrorRecords records;
    private final MirrorOutput out;
    private final Set<String> known;
    private final @Nullable Checkpoints checkpoints;
    private Consumer<ProducerRecord<byte[], byte[]>> listener = record -> {};
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final Set<String> changedTopics = new HashSet<>();
    private @Nullable Table last;
    private long compared;
    private long sent;
    private boolean endsGroup = true;

    public Round(Read.Kind kind, Workspace workspace, MirrorOffsets offsets, MirrorRecords records, MirrorOutput out) {
        this(kind, workspace, offsets, records, out, null);
    }

    /** @param checkpoints null for a round that starts over after a kill */
    Round(
            Read.Kind kind,
            Workspace workspace,
            MirrorOffsets offsets,
            MirrorRecords records,
            MirrorOutput out,
            @Nullable Checkpoints checkpoints) {
        this.checkpoints = checkpoints;
        this.kind = kind;
        this.workspace = workspace;
        this.offsets = offsets;
        this.records = records;
        this.out = out;
        this.known = new LinkedHashSet<>(offsets.writtenTopics());
    }

    /** Takes a row, or the record that stands for an empty table, before and after its conversion. */
    public void add(SourceRecord record, ProducerRecord<byte[], byte[]> row) {
        Table table = table(row.topic());
        if (!table.hasRecords) {
            table.hasRecords = true;
            if (table.isNew) {
                changedTopics.add(row.topic());
            }
            TableKey key = TableKey.of(record);
            if (!table.isNew && kind == Read.Kind.WHOLE && table.key.isReplacedBy(key)) {
                // The offset keeps the old key until all its rows are deleted.
                SourceRecord before = table.changing;
                table.rekeying = new Rekeying(row, workspace, records, tombstone -> send(before, tombstone));
            }
            table.key = key;
            table.changing = MirrorOffsets.changing(row.topic(), key);
        }
        if (row.value() == null) {
            table.snapshot.noteColumns(row);
            table.definition = row;
        } else if (table.isNew) {
            table.snapshot.note(row);
            ProducerRecord<byte[], byte[]> first = records.row(row, null);
            out.accept(table.changing, first);
            listener.accept(first);
        } else {
            if (row.key() == null && offsets.wasPlainSource() && !known.contains(row.topic())) {
                throw Code.STALE_OFFSETS.error(
                        "The rows of {} have no key, and were copied before their source was a mirror, so they would double; empty their targets, and {start-again}",
                        row.topic());
            }
            table.snapshot.add(row);
            compared++;
        }
    }

    /** Takes converted rows that no transformation has changed. The {@linkplain #listen listener} may miss them. */
    public void addAll(SourceRecord first, RecordBlock rows) {
        Table table = table(rows.topic());
        if (table.isNew && table.hasRecords && rows.keys() != null && rows.partition() == null) {
            table.snapshot.noteAll(rows);
            records.mark(rows);
            out.acceptAll(table.changing, rows);
        } else {
            for (int row = 0; row < rows.size(); row++) {
                add(first, rows.record(row, rows.partition()));
            }
        }
    }

    /** Returns the number of rows that wait for the end of the reading. */
    public long compared() {
        return compared;
    }

    /** Returns the topics that have got records from this round. */
    Set<String> changedTopics() {
        return Collections.unmodifiableSet(changedTopics);
    }

    /** Shows each row and tombstone that is sent. */
    void listen(Consumer<ProducerRecord<byte[], byte[]>> sentRecords) {
        listener = sentRecords;
    }

    /** Lets the next changes join the group of the differences. */
    void leaveGroupOpen() {
        endsGroup = false;
    }

    /** Adds topics, whether they get rows or not. */
    void include(List<String> topics) {
        topics.forEach(this::table);
    }

    /** Returns whether a topic has got all rows so far, and no others. */
    boolean sendsAtOnce(String topic) {
        Table table = tables.get(topic);
        return kind == Read.Kind.RESUMED || (table != null && table.isNew);
    }

    /**
     * Stores how far the reading has come, if its rest can be read later. A new key is noticed only at the first row, so such a reading can't.
     *
     * @param showsAllChanges whether each change of the table gets a record in its topic, where the next task can find it
     */
    void checkpoint(SourceEvent.Checkpoint checkpoint, boolean showsAllChanges) {
        Table table = tables.get(checkpoint.topic());
        if (checkpoints == null || table == null || table.rekeying != null) {
            return;
        }
        if (table.isNew) {
            checkpoints.store(checkpoint, null);
        } else if (table.startEnds != null && showsAllChanges) {
            checkpoints.store(checkpoint, new Checkpoints.Kept(table.snapshot, table.startEnds));
        }
    }

    /** Takes the key of a change from a log. */
    void onChange(String topic, byte[] key) {
        Table table = tables.get(topic);
        if (table != null) {
            table.isWhole = false;
            table.comparison.onChange(key);
        }
    }

    /** Returns whether further changes should wait for the end. */
    boolean isFull() {
        return last != null && last.comparison.isFull();
    }

    /** Only one snapshot has rows in memory. */
    private Table table(String topic) {
        if (last != null && last.snapshot.topic().equals(topic)) {
            return last;
        }
        if (last != null) {
            last.snapshot.flush();
        }
        last = tables.computeIfAbsent(topic, this::open);
        return last;
    }

    private Table open(String topic) {
        Checkpoints.Kept kept = kind == Read.Kind.CONTINUED
                ? Objects.requireNonNull(checkpoints).resume(topic)
                : null;
        if (kept != null) {
            var table = new Table(kept.rows(), false);
            table.startEnds = kept.startEnds();
            table.comparison.keepChangesFrom(kept.startEnds());
            return table;
        }
        var snapshot = new Snapshot(topic, checkpoints == null ? workspace.scratch() : checkpoints.file());
        if (kind == Read.Kind.RESUMED || kind == Read.Kind.CONTINUED) {
            return new Table(snapshot, true);
        }
        List<Long> ends = workspace.topics().ends(topic);
        var table = new Table(snapshot, kind == Read.Kind.WHOLE && ends.stream().allMatch(end -> end == 0));
        table.startEnds = ends.isEmpty() || out.isUncommitted(topic) ? null : ends;
        return table;
    }

    /** @param read the topics of all tables that the source has, with or without rows */
    public void endReading(List<String> read) {
        include(read);
        known.removeAll(tables.keySet());
        if (!known.isEmpty()) {
            LOG.warn("{}", Mirror.missingTables(known));
        }
    }

    /** Does a bounded part of the work after the reading. Returns whether more is left. */
    public boolean step() {
        if (!tables.isEmpty()) {
            Table table = tables.values().iterator().next();
            if (!step(table)) {
                tables.remove(table.snapshot.topic());
            }
        }
        if ((tables.isEmpty() && endsGroup) || sent >= GROUP_RECORDS_MAX) {
            out.endGroup();
        }
        return !tables.isEmpty();
    }

    private boolean step(Table table) {
        String topic = table.snapshot.topic();
        boolean resends = offsets.isToResend(topic);
        if (table.done == null) {
            if (!table.isNew && offsets.isUncertain(topic)) {
                table.isWhole = false;
                table.comparison.keepMissingRows();
            }
            table.done = MirrorOffsets.ofTopic(topic, table.key, table.snapshot.digest());
        }
        if (resends) {
            table.comparison.sendAll();
        } else if (!table.isNew && offsets.has(table.done)) {
            return false;
        }
        if (table.rekeying != null) {
            if (!table.rekeying.step()) {
                table.rekeying = null;
                table.comparison.ignoreTopic();
            }
            return true;
        }
        if (!table.isNew && table.comparison.step()) {
            return true;
        }
        if (table.isWhole) {
            // Its made-up key may be that of a row, so only an empty topic gets it.
            if (table.definition != null && table.snapshot.isEmpty()) {
                out.accept(table.changing, records.row(table.definition, null));
            }
            out.store(table.done);
        }
        if (resends) {
            out.store(new SourceEvent.Offset(Mirror.resendPartition(topic), Map.of()));
        }
        return false;
    }

    private void send(SourceRecord offset, ProducerRecord<byte[], byte[]> record) {
        if (sent++ == 0) {
            out.beginGroup();
        }
        changedTopics.add(record.topic());
        out.accept(offset, record);
        listener.accept(record);
    }
}
