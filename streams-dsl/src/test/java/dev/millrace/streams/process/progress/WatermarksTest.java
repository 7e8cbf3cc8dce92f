package dev.millrace.streams.process.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.operator.EventClock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WatermarksTest {

    private static Watermarks oneForEachOffset(int count) {
        Watermarks watermarks = Watermarks.NONE;
        for (int offset = 1; offset <= count; offset++) {
            watermarks = watermarks.with(new Watermarks.Watermark(offset, offset, Long.MAX_VALUE), 0);
        }
        return watermarks;
    }

    @Test
    void a_watermark_holds_from_its_offset() {
        Watermarks watermarks = oneForEachOffset(3);
        assertThat(LongStream.rangeClosed(0, 4).map(position -> watermarks.timeMs(position, position - 1)))
                .containsExactly(EventClock.UNKNOWN, 1L, 2L, 3L, 3L);
    }

    @Test
    void a_task_that_lags_far_gets_watermarks_at_even_distances() {
        int count = 20 * Watermarks.SIZE_MAX;
        Watermarks watermarks = oneForEachOffset(count);
        for (int position = 1; position <= count; position++) {
            assertThat(position - watermarks.timeMs(position, position - 1))
                    .isBetween(0L, 2L * count / Watermarks.SIZE_MAX);
        }
    }
}
