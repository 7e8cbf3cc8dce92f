package dev.millrace.streams.operator.relation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.type.ValueType;
import dev.millrace.streams.plan.relation.AggregateCall;
import dev.millrace.streams.record.BatchColumn;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.UnfitValueException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchAggregatorTest {

    private final BatchAggregator sums = new BatchAggregator(new int[] {0}, new AggregateCall[] {
        new AggregateCall(AggregateCall.Kind.SUM, 1, false, null, ValueType.DECIMAL, false, null)
    });
    private final List<String> parts = new ArrayList<>();

    @Test
    void an_interrupted_drain_passes_each_group_once_and_takes_no_batch_meanwhile() {
        sums.add(batch(5, 0L, null, 0L, 7L));

        while (!sums.drain(this::note, () -> true)) {
            assertThat(sums.add(batch(1, 0L))).isFalse();
        }

        assertThat(parts).containsExactly("0: 10", "null: 5", "7: 5");
        assertThat(sums.heldBytes()).isZero();
    }

    @Test
    void a_batch_that_could_overflow_a_sum_is_refused_without_an_effect() {
        sums.add(batch(1L << 61, "a"));

        assertThat(sums.add(batch(1L << 61, "b", "a", "a", "a"))).isFalse();

        sums.drain(this::note, () -> false);
        assertThat(parts).containsExactly("a: " + (1L << 61));
    }

    @Test
    void large_computed_values_make_no_column() {
        assertThatThrownBy(() ->
                        batch(1, "a", "b").compute(new int[] {0}, row -> List.of(((String) row[0]).repeat(600_000))))
                .isInstanceOf(UnfitValueException.class);
    }

    private void note(Group part) {
        parts.add(part.columns[0] + ": " + part.settled(0));
    }

    private static RelationBatch batch(long value, Object... keys) {
        return new RelationBatch(
                0,
                List.of(
                        BatchColumn.of(keys),
                        BatchColumn.of(Collections.nCopies(keys.length, value).toArray())),
                new long[keys.length]);
    }
}
