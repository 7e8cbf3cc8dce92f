package dev.millrace.connector.parquet.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PandasPeriodsTest {
    @ParameterizedTest
    @CsvSource({
        "Y-DEC, 54, 2024",
        "Q-MAR, -34, 1961Q3",
        "2M, -109, 1960-12",
        "W-SUN, 2821, 2024-01-15/2024-01-21",
        "W-WED, 2820, 2024-01-11/2024-01-17",
        "D, 19739, 2024-01-17",
        "h, 473746, 2024-01-17 10:00"
    })
    void prints_a_period_as_pandas_does(String frequency, long count, String text) {
        assertThat(PandasPeriods.of(frequency).apply(count)).isEqualTo(text);
    }
}
