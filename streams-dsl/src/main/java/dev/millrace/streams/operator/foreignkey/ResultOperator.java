package dev.millrace.streams.operator.foreignkey;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.table.ToTableOperator;
import dev.millrace.streams.plan.ForeignKeyStep;
import dev.millrace.streams.state.StateEntry;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Joins each response with its left row, and keeps the results. A response is stale if the row has another foreign key by then. */
final class ResultOperator extends ToTableOperator {

    private final JoinFormat format;
    private final ValueJoinerWithKey<Object, Object, Object, Object> joiner;
    private final boolean left;
    private final int partition;
    private final TableLookup leftRows;
    private final RecentVersions versions = new RecentVersions();
    private final Operator requests;

    ResultOperator(OperatorSetup setup, ForeignKeyStep.Result step) {
        super(setup, step.table());
        this.format = new JoinFormat(setup, step.join());
        this.joiner = step.joiner();
        this.left = step.join().left();
        this.partition = setup.partition();
        this.leftRows = setup.table(step.leftTable()).sentRows();
        this.requests = new Operator(setup) {
            @Override
            public void process(Object key, Object value, long timestampMs) {
                versions.onRequest((Request) value);
            }
        };
    }

    @Override
    public Operator input(int parent) {
        return parent == 0 ? this : requests;
    }

    @Override
    public void process(@Nullable Object keyBytes, @Nullable Object message, long timestampMs) {
        var rowKey = (byte[]) requireNonNull(keyBytes);
        Response response = Response.of((byte[]) requireNonNull(message), partition);
        if (versions.isSuperseded(Bytes.wrap(rowKey), response)) {
            return;
        }
        Object key = format.readLeftKey(rowKey);
        TableLookup.Found row = leftRows.find(key);
        Object value = row == null ? null : row.value();
        if (!Objects.equals(format.foreignKeys.ofKnown(key, value), response.foreignKey())) {
            return;
        }
        Object partner = format.readRightValue(response.value());
        if (value != null && (partner != null || left)) {
            change(key, join(key, value, partner), timestampMs);
        } else if (response.reply() != Reply.QUIET_ANSWER || hasResult(key)) {
            change(key, null, timestampMs);
        }
    }

    /** Returns null if the policy skips a failure, which deletes the outdated result. */
    @SuppressWarnings("NullAway") // The joiner of a left join receives null for a missing row.
    private @Nullable Object join(Object key, Object value, @Nullable Object partner) {
        try {
            return joiner.apply(key, value, partner);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
            return null;
        }
    }

    private boolean hasResult(Object key) {
        StateEntry entry = entryOf(key);
        return entry != null && store.value(entry) != null;
    }
}
