package dev.millrace.connect.task.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.connect.mirror.MirrorOutput;
import dev.millrace.connect.position.MirrorPositions;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.TopicsInUse;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.connect.task.mirror.MirrorChange.Move;
import dev.millrace.connect.task.mirror.MirrorChange.Row;
import dev.millrace.connect.task.mirror.MirrorChange.Rows;
import dev.millrace.connect.task.source.ExactlyOnceDelivery;
import dev.millrace.connect.task.source.GroupedPolls;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.producer.RecordBlock;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Holds the changes of one step of a mirror until the producer has taken them, and ends transactions between groups. Only these changes
 * count as read. Task's thread only.
 */
public final class MirrorOutbox implements MirrorOutput {

    /** After a step with so many records, more are likely to follow at once. */
    private static final int BACKLOG_RECORDS = 100;

    /** A longer group is divided, well before its transaction would time out. */
    private static final long GROUP_MS_MAX = 20_000;

    private static final int GROUPS_PER_MS = 1_000;

    private final ExactlyOnceDelivery delivery;
    private final TopicEnsurer topics;
    private final TopicsInUse topicsInUse;
    private final TaskCounters counters;
    private final MirrorOffsets offsets;
    private final @Nullable MirrorPositions positions;

    /** Runs a commit of records, and returns the pause that the brokers need after it. */
    private final ToLongFunction<Runnable> pacing;

    private Queue<MirrorChange> changes = new ArrayDeque<>();
    private final Set<String> uncommittedTopics = new HashSet<>();
    private @Nullable Map<String, ?> lastOffset;
    private @Nullable Header group;
    /** Null unless the mirror feeds a history. */
    private @Nullable Long timeMicros;

    private SourceEvent.@Nullable Heartbeat uncommittedHeartbeat;
    private SourceEvent.@Nullable Reached uncommittedPosition;
    private long lastGroup;
    private long transactionStartMs;
    private boolean mustCommit;
    private long pauseMs;

    public MirrorOutbox(
            ExactlyOnceDelivery delivery,
            TopicEnsurer topics,
            TopicsInUse topicsInUse,
            TaskCounters counters,
            MirrorOffsets offsets,
            @Nullable MirrorPositions positions,
            ToLongFunction<Runnable> pacing) {
        this.delivery = delivery;
        this.topics = topics;
        this.topicsInUse = topicsInUse;
        this.counters = counters;
        this.offsets = offsets;
        this.positions = positions;
        this.pacing = pacing;
    }

    MirrorOffsets offsets() {
        return offsets;
    }

    @Override
    public void accept(SourceRecord origin, ProducerRecord<byte[], byte[]> record) {
        note(origin, record.topic(), 1);
        if (group != null) {
            record.headers().add(group);
        }
        if (timeMicros != null) {
            record.headers().add(timeOf(record.topic()));
        }
        changes.add(new Row(origin, record));
    }

    @Override
    public void acceptAll(SourceRecord origin, RecordBlock records) {
        if (!delivery.takesBlocks()) {
            MirrorOutput.super.acceptAll(origin, records);
            return;
        }
        note(origin, records.topic(), records.size());
        if (group != null) {
            records.addHeader(group);
        }
        if (timeMicros != null) {
            records.addHeader(timeOf(records.topic()));
        }
        changes.add(new Rows(Collections.nCopies(records.size(), origin), records));
    }

    @Override
    public void setTime(long epochMicros) {
        timeMicros = epochMicros;
    }

    @Override
    public void onReadUntil(SourceEvent.Heartbeat heartbeat) {
        uncommittedHeartbeat = heartbeat;
    }

    @Override
    public void onReached(SourceEvent.Reached reached) {
        uncommittedPosition = reached;
    }

    private Header timeOf(String topic) {
        return new RecordHeader(Mirror.TIME, (topic + "@" + timeMicros).getBytes(UTF_8));
    }

    @SuppressWarnings("ReferenceEquality")
    private void note(SourceRecord origin, String topic, int records) {
        if (origin.sourceOffset() != lastOffset) {
            lastOffset = origin.sourceOffset();
            offsets.put(new SourceEvent.Offset(origin.sourcePartition(), lastOffset));
        }
        counters.in(records);
        uncommittedTopics.add(topic);
    }

    private int heldRecords() {
        return changes.stream()
                .mapToInt(change -> change instanceof Rows rows ? rows.block().size() : change instanceof Row ? 1 : 0)
                .sum();
    }

    @Override
    public void store(SourceEvent.Offset offset) {
        if (!offsets.has(offset)) {
            lastOffset = offset.value();
            offsets.put(offset);
            changes.add(new Move(offset));
        }
    }

    @Override
    public void beginGroup() {
        if (group == null) {
            group = new RecordHeader(
                    Mirror.TRANSACTION, Long.toString(++lastGroup).getBytes(UTF_8));
        }
    }

    @Override
    public void endGroup() {
        group = null;
    }

    @Override
    public boolean isInGroup() {
        return group != null;
    }

    @Override
    public boolean isUncommitted(String topic) {
        return uncommittedTopics.contains(topic);
    }

    @Override
    public void commit() {
        mustCommit = true;
    }

    /** Undoes the open transaction if its last group won't be finished, and has it committed otherwise. */
    void settle() {
        mustCommit = true;
        if (group != null) {
            counters.dropped(heldRecords());
            changes.clear();
            uncommittedTopics.clear();
            group = null;
            lastOffset = null;
            uncommittedHeartbeat = null;
            uncommittedPosition = null;
            delivery.rollBack();
            offsets.onAbort();
        }
    }

    /** Notes that the source is read again, from the committed offsets. */
    void onRestart() {
        if (positions != null) {
            positions.onRestart();
        }
    }

    boolean isCommitted() {
        return changes.isEmpty() && delivery.uncommitted() == 0;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Sends the changes, and commits if that is due. Those that the producer can't take now stay. Returns the pause before further ones. */
    long send(long nowMs, MirrorPositions.Completeness completeness) {
        pauseMs = 0;
        counters.vitals().onCall(Vitals.Call.BROKERS);
        lastGroup = Math.max(lastGroup, nowMs * GROUPS_PER_MS);
        if (delivery.uncommitted() == 0) {
            transactionStartMs = nowMs;
        }
        long ageMsMax =
                group != null ? GROUP_MS_MAX : heldRecords() < BACKLOG_RECORDS ? 0 : GroupedPolls.TRANSACTION_MS_MAX;
        if (changes.size() >= RowBatch.ROWS_MIN && delivery.takesBlocks()) {
            changes = new ArrayDeque<>(MirrorChange.inBlocks(changes));
        }
        try {
            for (; !changes.isEmpty(); changes.remove()) {
                send(changes.element());
            }
            if (mustCommit || Math.abs(nowMs - transactionStartMs) >= ageMsMax) {
                commitNow(nowMs, completeness);
            } else {
                delivery.hold();
            }
        } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
            counters.waitAfter(Failures.problem(e));
        }
        return pauseMs;
    }

    private void commitNow(long nowMs, MirrorPositions.Completeness completeness) {
        if (positions != null && !uncommittedTopics.isEmpty()) {
            positions.beforeCommit(completeness);
        }
        if (uncommittedTopics.isEmpty()) {
            delivery.batchEnded(nowMs);
        } else {
            pauseMs = pacing.applyAsLong(() -> delivery.batchEnded(nowMs));
        }
        offsets.onCommit();
        uncommittedTopics.clear();
        mustCommit = false;
        if (positions != null) {
            if (uncommittedHeartbeat != null) {
                positions.onCommittedUntil(uncommittedHeartbeat);
                uncommittedHeartbeat = null;
            }
            if (uncommittedPosition != null) {
                positions.onCommittedAt(uncommittedPosition);
                uncommittedPosition = null;
            }
            positions.afterCommit(completeness, delivery.takeEnds(), nowMs);
        }
    }

    private void send(MirrorChange change) {
        if (change instanceof Move move) {
            delivery.store(move.offset());
        } else if (change instanceof Rows rows) {
            beforeRecords(rows.block().topic());
            delivery.sendBlock(rows.origins(), rows.block());
        } else if (change instanceof Row row) {
            ProducerRecord<byte[], byte[]> record = row.record();
            beforeRecords(record.topic());
            delivery.send(row.origin(), record);
            if (record.value() == null && record.headers().lastHeader(TableDescription.HEADER) != null) {
                counters.ledger().onEmptyTable(record.topic());
            }
        }
    }

    private void beforeRecords(String topic) {
        topics.ensure(topic);
        if (positions != null) {
            positions.beforeRecord(topic);
        }
        topicsInUse.add(topic);
    }

    void close(boolean failed, MirrorPositions.Completeness completeness) {
        boolean aborts = true;
        try {
            if (!failed && group == null && changes.isEmpty()) {
                if (!uncommittedTopics.isEmpty()) {
                    commitNow(transactionStartMs, completeness);
                }
                aborts = false;
            }
        } finally {
            delivery.close(aborts);
        }
    }
}
