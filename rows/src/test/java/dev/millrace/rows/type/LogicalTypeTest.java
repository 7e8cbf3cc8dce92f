package dev.millrace.rows.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogicalTypeTest {

    @ParameterizedTest
    @EnumSource
    void is_found_by_the_schema_that_it_is_written_with(LogicalType type) {
        assertThat(LogicalType.of(type.schemaName(), type.hasVersion())).isEqualTo(type);
    }

    @Test
    void a_version_changes_only_the_timestamps_that_are_numbers() {
        assertThat(LogicalType.of("io.debezium.time.MicroTimestamp", true))
                .isEqualTo(LogicalType.LOCAL_MICRO_TIMESTAMP);
        assertThat(LogicalType.of("io.debezium.time.ZonedTimestamp", true)).isEqualTo(LogicalType.ZONED_TIMESTAMP);
        assertThat(LogicalType.of("org.apache.kafka.connect.data.Timestamp", false))
                .isEqualTo(LogicalType.CONNECT_TIMESTAMP);
    }

    @Test
    void decoding_keeps_the_offset_of_text_and_a_value_of_another_type() throws ValueException {
        assertThat(LogicalType.ZONED_TIMESTAMP.decode("2024-03-01T10:00+01:00", 0))
                .isEqualTo("2024-03-01T10:00+01:00");
        assertThat(LogicalType.ISO_DATE.decode("2024-03-01Z", 0)).isEqualTo("2024-03-01");
        assertThat(LogicalType.DATE.decode("7", 0)).isEqualTo("7");
        assertThat(LogicalType.DATE.decode(7, 0)).isEqualTo(LocalDate.ofEpochDay(7));
        assertThat(LogicalType.CONNECT_DECIMAL.decode(new byte[] {4, -30}, 2)).isEqualTo(new BigDecimal("12.50"));
    }
}
