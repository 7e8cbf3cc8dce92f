package dev.millrace.connector.jdbc.source.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.jdbc.h2.H2Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimestampColumnTest {

    @ParameterizedTest
    @CsvSource({
        "TIMESTAMP, 2024-10-26T23:59:59.9Z, 2024-10-27 01:59:59",
        "TIMESTAMP, 2024-10-27T00:30:00Z, 2024-10-27 02:00:00",
        "TIMESTAMP, 2024-10-27T01:30:00Z, 2024-10-27 02:30:00",
        "TIMESTAMP_WITH_ZONE, 2024-10-27T00:30:00.5Z, 2024-10-27 00:30:00+00",
        "DATE, 2024-03-01T23:30:00Z, 2024-03-02"
    })
    void stays_before_every_value_that_can_still_be_written(Kind kind, Instant now, String expected) {
        TimestampColumn column = new TimestampColumn(kind, ZoneId.of("Europe/Berlin"), new H2Dialect().reading());
        assertThat(column.lowestValueFrom(now)).isEqualTo(expected);
    }
}
