package dev.millrace.streams.operator.foreignkey;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.plan.Side;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Keeps the subscriptions to the right rows, answers requests, and sends each change of a right row to its subscribers. */
final class ResponseOperator extends Operator {

    /** Keeps the work for one record well below the timeout of a transaction. */
    static final int UPDATES_PER_STEP_MAX = 10_000;

    private final JoinFormat format;
    private final Subscriptions subscriptions;
    private final TableLookup rightRows;
    private final SideOutput deferred;
    private final CommittedLong deferredCount;
    private final Operator rightChanges;

    ResponseOperator(OperatorSetup setup, ForeignKeyStep.Respond step) {
        super(setup);
        this.format = new JoinFormat(setup, step.join());
        this.subscriptions = setup.openStore(step.subscriptions(), Subscriptions::new);
        this.deferred = setup.sideOutput(Side.DEFERRED);
        this.deferredCount = setup.committedLong(step.subscriptions(), CommittedLong.DEFERRED_TAG, 0);
        TableOperator right = setup.parentTable(1);
        right.sendOldValues(true); // A filter upstream then sends no needless deletions.
        this.rightRows = right.sentRows();
        this.rightChanges = new Operator(setup) {
            @Override
            public void process(Object key, Object value, long timestampMs) {
                processChange(key, value, null, timestampMs);
            }

            @Override
            public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
                // A changed row that is its own partner has sent a request, and the answer has the new value.
                boolean skipsItself = step.selfJoin() && !Objects.equals(value, before);
                publish(format.rightKeyBytes(key), value, Subscriptions.LOWEST_KEY, skipsItself, timestampMs);
            }
        };
    }

    @Override
    public Operator input(int parent) {
        return parent == 0 ? this : rightChanges;
    }

    @Override
    public void process(@Nullable Object key, Object value, long timestampMs) {
        Request request = Request.of((byte[]) value);
        Bytes foreignKey = key == null ? null : Bytes.wrap((byte[]) key);
        if (request.reply() == Reply.UPDATE) {
            deferredCount.set(Math.max(0, deferredCount.get() - 1)); // With at-least-once, a request may come twice.
            TableLookup.Found row = rightRow(foreignKey);
            publish(requireNonNull(foreignKey), row == null ? null : row.value(), request.rowKey(), false, timestampMs);
            return;
        }
        if (foreignKey != null && request.subscribes()) {
            subscriptions.add(foreignKey, request.rowKey(), request.replyTo(), timestampMs);
        } else if (foreignKey != null) {
            subscriptions.remove(foreignKey, request.rowKey(), timestampMs);
        }
        if (request.reply() != Reply.NONE) {
            answer(foreignKey, request, timestampMs);
        }
    }

    private void answer(@Nullable Bytes foreignKey, Request request, long timestampMs) {
        TableLookup.Found row = rightRow(foreignKey);
        var response = new Response(
                request.replyTo(),
                request.reply(),
                request.version(),
                request.subscribes() ? foreignKey : null,
                request.subscribes() && row != null ? format.rightValueBytes(row.value()) : null);
        forward(request.rowKey().get(), response, row == null ? timestampMs : Math.max(timestampMs, row.timestampMs()));
    }

    /** Sends a right row to the subscribers from a key on. If they are too many for one step, a request continues with the others. */
    private void publish(Bytes foreignKey, @Nullable Object value, Bytes first, boolean skipsItself, long timestampMs) {
        Bytes bytes = format.rightValueBytes(value);
        Bytes next = subscriptions.scan(foreignKey, first, UPDATES_PER_STEP_MAX, (rowKey, partition) -> {
            if (!skipsItself || !Arrays.equals(rowKey, foreignKey.get())) {
                forward(rowKey, new Response(partition, Reply.UPDATE, 0, foreignKey, bytes), timestampMs);
            }
        });
        if (next != null) {
            deferredCount.set(deferredCount.get() + 1);
            deferred.process(foreignKey.get(), Request.forUpdatesFrom(next), timestampMs);
        }
    }

    private TableLookup.@Nullable Found rightRow(@Nullable Bytes foreignKey) {
        return foreignKey == null ? null : rightRows.find(format.readRightKey(foreignKey.get()));
    }
}
