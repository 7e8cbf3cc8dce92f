package dev.millrace.connector.jdbc.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class FileTurnsTest {
    private final FileTurns turns = new FileTurns(0, 0);

    private long pauseAfter(int records, long madeMs, long nowMs) {
        var record = new SinkRecord("t", 0, null, null, null, null, 0, madeMs, TimestampType.CREATE_TIME);
        turns.onWritten(Collections.nCopies(records, record), nowMs);
        return turns.takePauseMs(nowMs);
    }

    @Test
    void steady_traffic_pauses_each_time_that_the_sink_has_caught_up() {
        assertThat(pauseAfter(1, 1_000, 1_100)).isZero();
        assertThat(pauseAfter(1, 6_000, 6_100)).isEqualTo(1_900);
        assertThat(pauseAfter(1, 7_000, 8_100)).isZero();
        assertThat(pauseAfter(1, 8_100, 8_200)).isEqualTo(1_800);
    }

    @Test
    void a_load_pauses_only_twice_a_minute() {
        assertThat(pauseAfter(100_000, 6_000, 6_100)).isZero();
        assertThat(pauseAfter(1, 7_000, 30_000)).isEqualTo(2_000);
        assertThat(pauseAfter(1, 8_000, 59_000)).isZero();
    }
}
