package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.ForeignKeyStep;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Subscribes each left row to its partner, and ends the subscription to the previous one. Each change has exactly one request with an answer. */
final class RequestOperator extends Operator {

    private final JoinFormat format;
    private final boolean left;
    private final int partition;

    RequestOperator(OperatorSetup setup, ForeignKeyStep.Subscribe step) {
        super(setup);
        this.format = new JoinFormat(setup, step.join());
        this.left = step.join().left();
        this.partition = setup.partition();
        setup.parentTable(0).sendOldValues(true);
        setup.backfill(step.backfill(), this::process);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        processChange(key, value, null, timestampMs);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        Bytes previous = format.foreignKeys.ofKnown(key, before);
        Bytes next = format.foreignKeys.ofNew(key, value);
        Bytes rowKey = format.leftKeyBytes(key);
        int version = RecentVersions.of(value);
        boolean leaves = previous != null && !previous.equals(next);
        if (leaves) {
            // The deletion of an inner join's result has the event time of the partner, if that is later.
            boolean deletes = !left && next == null;
            send(
                    previous,
                    new Request(false, deletes ? Reply.ANSWER : Reply.NONE, partition, version, rowKey),
                    timestampMs);
            if (deletes) {
                return;
            }
        }
        Reply reply = leaves || (left && before != null) ? Reply.ANSWER : Reply.QUIET_ANSWER;
        send(next, new Request(true, reply, partition, version, rowKey), timestampMs);
    }

    private void send(@Nullable Bytes foreignKey, Request request, long timestampMs) {
        forward(foreignKey == null ? null : foreignKey.get(), request, timestampMs);
    }
}
