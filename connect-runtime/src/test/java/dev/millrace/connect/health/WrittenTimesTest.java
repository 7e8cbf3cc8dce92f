package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.SourceTime;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WrittenTimesTest {
    private final WrittenTimes times = new WrittenTimes(shopAt(10));

    private static Map<String, SourceTime> shopAt(long ms) {
        return Map.of("shop", new SourceTime(ms));
    }

    @Test
    void a_task_keeps_its_time_until_it_has_written_a_later_position() {
        assertThat(times.ofTask(null)).isEqualTo(shopAt(10));
        assertThat(times.ofTask(Map.of("shop", SourceTime.UNKNOWN))).isEqualTo(shopAt(10));
        assertThat(times.ofTask(shopAt(20))).isEqualTo(shopAt(20));
    }

    @Test
    void a_task_without_partitions_holds_no_time_back() {
        assertThat(times.ofTask(Map.of())).isEmpty();
    }

    @Test
    void a_stopped_connector_shows_the_time_of_its_slowest_task() {
        assertThat(times.ofConnector(Stream.of(shopAt(30), shopAt(20), Map.of())))
                .isEmpty();

        assertThat(times.ofConnector(Stream.empty())).isEqualTo(shopAt(20));
    }
}
