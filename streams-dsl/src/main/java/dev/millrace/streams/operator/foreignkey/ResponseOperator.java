package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.ForeignKeyStep;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Keeps the subscriptions to the right rows, answers requests, and sends each change of a right row to its subscribers. */
final class ResponseOperator extends Operator {

    private final JoinFormat format;
    private final Subscriptions subscriptions;
    private final TableLookup rightRows;
    private final Operator rightChanges;

    ResponseOperator(OperatorSetup setup, ForeignKeyStep.Respond step) {
        super(setup);
        this.format = new JoinFormat(setup, step.join());
        this.subscriptions = setup.openStore(step.subscriptions(), Subscriptions::new);
        TableOperator right = setup.parentTable(1);
        right.sendOldValues(true); // A filter upstream then sends no needless deletions.
        this.rightRows = right.sentRows();
        this.rightChanges = new Operator(setup) {
            @Override
            public void process(Object key, Object value, long timestampMs) {
                onRightChange(key, value, timestampMs);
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
        TableLookup.Found row = foreignKey == null ? null : rightRows.find(format.readRightKey(foreignKey.get()));
        var response = new Response(
                request.replyTo(),
                request.reply(),
                request.version(),
                request.subscribes() ? foreignKey : null,
                request.subscribes() && row != null ? format.rightValueBytes(row.value()) : null);
        forward(request.rowKey().get(), response, row == null ? timestampMs : Math.max(timestampMs, row.timestampMs()));
    }

    private void onRightChange(Object key, @Nullable Object value, long timestampMs) {
        Bytes foreignKey = format.rightKeyBytes(key);
        Bytes bytes = format.rightValueBytes(value);
        subscriptions.forEach(
                foreignKey,
                (rowKey, partition) ->
                        forward(rowKey, new Response(partition, Reply.UPDATE, 0, foreignKey, bytes), timestampMs));
    }
}
