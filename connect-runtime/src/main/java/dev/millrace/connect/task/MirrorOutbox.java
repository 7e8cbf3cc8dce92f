package dev.millrace.connect.task;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.connect.mirror.Round;
import dev.millrace.rows.connect.TableDescription;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Holds the changes of one step of a mirror until the producer has taken them. Only they count as read. Task's thread only. */
public final class MirrorOutbox implements Round.Output {

    private record Change(SourceRecord offset, @Nullable ProducerRecord<byte[], byte[]> record) {}

    private final SourceDelivery delivery;
    private final TopicEnsurer topics;
    private final TopicsInUse topicsInUse;
    private final TaskCounters counters;
    private final MirrorOffsets offsets;
    private final Queue<Change> changes = new ArrayDeque<>();
    private @Nullable SourceRecord lastOffset;

    public MirrorOutbox(
            SourceDelivery delivery,
            TopicEnsurer topics,
            TopicsInUse topicsInUse,
            TaskCounters counters,
            MirrorOffsets offsets) {
        this.delivery = delivery;
        this.topics = topics;
        this.topicsInUse = topicsInUse;
        this.counters = counters;
        this.offsets = offsets;
    }

    MirrorOffsets offsets() {
        return offsets;
    }

    @Override
    public void accept(SourceRecord offset, @Nullable ProducerRecord<byte[], byte[]> record) {
        if (record == null && offsets.has(offset)) {
            return;
        }
        if (!offset.equals(lastOffset)) {
            offsets.put(offset);
            lastOffset = offset;
        }
        counters.in(record == null ? 0 : 1);
        changes.add(new Change(offset, record));
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Sends the changes, or commits the earlier ones if there are none. Those that the producer can't take now stay. */
    void send(long stepStartMs) {
        delivery.throwIfFailed();
        counters.vitals().onCall(Vitals.Call.BROKERS);
        if (changes.isEmpty()) {
            delivery.idle(stepStartMs);
        } else {
            delivery.batchBegan(stepStartMs, changes.size());
            try {
                for (; !changes.isEmpty(); changes.remove()) {
                    send(changes.element());
                }
                delivery.batchEnded(stepStartMs);
            } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
                counters.waitAfter(Failures.reason(e));
            }
        }
        counters.uncommitted(delivery.uncommitted());
    }

    private void send(Change change) {
        if (change.record() == null) {
            delivery.drop(change.offset());
        } else {
            topics.ensure(change.record().topic());
            delivery.send(change.offset(), change.record());
            topicsInUse.add(change.record().topic());
            if (change.record().value() == null
                    && change.record().headers().lastHeader(TableDescription.HEADER) != null) {
                counters.ledger().onEmptyTable(change.record().topic());
            }
        }
    }

    void close(boolean failed) {
        delivery.close(failed);
    }
}
