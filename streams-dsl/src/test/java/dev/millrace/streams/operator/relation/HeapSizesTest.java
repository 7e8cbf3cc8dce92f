package dev.millrace.streams.operator.relation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.type.ValueType;
import dev.millrace.streams.operator.relation.store.HeapSizes;
import dev.millrace.streams.plan.relation.AggregateCall;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeapSizesTest {

    private static final int SIZE = 10_000;
    private static final String TEXT = "x".repeat(SIZE);
    private static final AggregateCall MAX =
            new AggregateCall(AggregateCall.Kind.MAX, 0, false, null, ValueType.STRING, false, null);

    @Test
    void a_large_value_counts_at_any_depth() {
        List<Object> values = List.of(
                TEXT,
                new byte[SIZE],
                BigDecimal.TEN.pow(2 * SIZE),
                List.of(TEXT),
                Map.of(TEXT, 1L),
                Map.of("pages", List.of(Map.of("text", TEXT))));

        assertThat(values)
                .allSatisfy(
                        value -> assertThat(HeapSizes.of(new Object[] {value})).isBetween((long) SIZE, 3L * SIZE));
    }

    @Test
    void a_group_grows_and_shrinks_with_its_extreme() {
        var part = new Group(1);
        assertThat(part.add(0, MAX, TEXT, 1)).isEqualTo(2 * SIZE);
        assertThat(part.add(0, MAX, "a", 1)).isZero();

        var whole = new Group(1);
        assertThat(whole.merge(new AggregateCall[] {MAX}, part)).isEqualTo(2 * SIZE);
        assertThat(whole.add(0, MAX, "z", 1)).isEqualTo(2 - 2 * SIZE);
    }
}
