package dev.millrace.broker.audit;

import static dev.millrace.broker.audit.LineBudget.LINES_MAX;
import static dev.millrace.broker.audit.LineBudget.LINES_PER_SOURCE_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.audit.LineBudget.Answer;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineBudgetTest {

    private final LineBudget budget = new LineBudget();

    @Test
    void leaves_lines_for_others_while_one_source_floods() {
        assertThat(granted(10_000, i -> "flood")).isEqualTo(LINES_PER_SOURCE_MAX);

        assertThat(budget.take("other")).isEqualTo(Answer.GRANTED);
        assertThat(budget.endPeriod()).isEqualTo(Map.of("flood", 10_000L - LINES_PER_SOURCE_MAX));
    }

    @Test
    void bounds_the_lines_and_the_counts_of_many_sources() {
        assertThat(granted(10_000, i -> "source " + i)).isEqualTo(LINES_MAX);

        assertThat(budget.endPeriod()).isEqualTo(Map.of(LineBudget.OTHERS, 10_000L - LINES_MAX));
    }

    @Test
    void starts_afresh_after_the_end_of_a_period() {
        granted(10_000, i -> "flood");
        budget.endPeriod();

        assertThat(budget.take("flood")).isEqualTo(Answer.FIRST_OF_PERIOD);
        assertThat(budget.endPeriod()).isEmpty();
    }

    private long granted(int refusals, IntFunction<String> source) {
        return IntStream.range(0, refusals)
                .filter(i -> budget.take(source.apply(i)) != Answer.USED_UP)
                .count();
    }
}
