package dev.millrace.streams.process.progress;

import static dev.millrace.streams.process.progress.CommittedNumbers.Overflow.PACK;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class CommittedNumbersTest {
    private static final int VIEWS = 500;
    private static final long NOW_MS = 1_800_000_000_000L;

    private final CommittedNumbers numbers = new CommittedNumbers(List.of(), PACK);

    @Test
    void the_numbers_of_500_views_with_different_windows_fit_into_an_offset_and_come_back() {
        var random = new Random(1);
        Map<Character, long[]> byTag = Map.of(
                'o', random.longs(VIEWS, 0, 2).toArray(),
                '!',
                        random.longs(VIEWS)
                                .map(any -> any < 0 ? CaughtUpTimes.UNKNOWN : CaughtUpTimes.END)
                                .toArray(),
                'c',
                        random.longs(VIEWS)
                                .map(any -> any < 0 ? Long.MIN_VALUE : NOW_MS)
                                .toArray(),
                'e',
                        random.longs(VIEWS, 0, 1_440)
                                .map(minute -> NOW_MS + minute * 60_000)
                                .toArray());
        byTag.forEach((tag, values) -> {
            for (int view = 0; view < VIEWS; view++) {
                numbers.open("view " + view, tag, values[view]);
            }
        });

        var offset = new OffsetAndMetadata(1, numbers.metadata(false).apply(NOW_MS));
        var restarted = new CommittedNumbers(List.of(offset), PACK);

        assertThat(offset.metadata().length()).isLessThanOrEqualTo(4_096);
        assertThat(OffsetMetadata.partitionTimeMs(offset)).isEqualTo(NOW_MS);
        byTag.forEach((tag, values) -> {
            for (int view = 0; view < VIEWS; view++) {
                assertThat(restarted.open("view " + view, tag, 7).get()).isEqualTo(values[view]);
                assertThat(CommittedNumbers.read(offset, "view " + view, tag)).isEqualTo(values[view]);
            }
        });
    }

    @Test
    void a_new_input_of_a_large_query_does_not_get_the_watermark_of_another() {
        for (int view = 0; view < VIEWS; view++) {
            numbers.open("view " + view, 'o', 1);
        }
        numbers.open("old", TaskWatermarks.INPUT_TAG, NOW_MS);

        var restarted = new CommittedNumbers(
                List.of(new OffsetAndMetadata(1, numbers.metadata(false).apply(0))), PACK);

        assertThat(restarted.open("old", TaskWatermarks.INPUT_TAG, -1).get()).isEqualTo(NOW_MS);
        assertThat(restarted.open("new", TaskWatermarks.INPUT_TAG, -1).get()).isEqualTo(-1);
    }

    @Test
    void a_small_query_has_the_released_format() {
        String released = OffsetMetadata.of(5, Map.of(CommittedNumbers.nameOf("view", 'o'), 1L));
        var restarted = new CommittedNumbers(List.of(new OffsetAndMetadata(1, released)), PACK);

        assertThat(restarted.open("view", 'o', 0).get()).isEqualTo(1);
        assertThat(restarted.metadata(false).apply(5)).isEqualTo(released).startsWith("Ag");
    }
}
