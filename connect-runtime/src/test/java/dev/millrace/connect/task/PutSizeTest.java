package dev.millrace.connect.task;

import static dev.millrace.connect.task.PutSize.POLL_RECORDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PutSizeTest {

    private long bytesMax = Long.MAX_VALUE;
    private PutSize size = new PutSize(() -> bytesMax);
    private long nowMs = 1_000_000;

    private int nextPut(int bytesPerRecord) {
        int records = POLL_RECORDS;
        while (size.hasRoom(records, (long) records * bytesPerRecord, 0)) {
            records += POLL_RECORDS;
        }
        return records;
    }

    private void put(int records, long durationMs) {
        nowMs += durationMs;
        size.onPut(records, durationMs, nowMs);
    }

    private void load(int records, int microsPerRecord) {
        int done = 0;
        while (done < records) {
            int next = nextPut(100);
            put(next, (long) next * microsPerRecord / 1_000);
            done += next;
        }
    }

    @Test
    void grows_to_its_limit_for_a_quick_sink() {
        load(200_000, 5);

        assertThat(nextPut(100)).isEqualTo(PutSize.RECORDS_MAX);
    }

    @Test
    void stays_one_poll_while_a_sink_may_only_fill_its_queue() {
        load(15_000, 0);

        assertThat(nextPut(100)).isEqualTo(POLL_RECORDS);
    }

    @Test
    void stays_one_poll_for_a_slow_sink() {
        load(200_000, 1_000);

        assertThat(nextPut(100)).isEqualTo(POLL_RECORDS);
    }

    @Test
    void shrinks_to_the_pace_of_the_last_put() {
        load(200_000, 5);
        put(2_000, 1_000);

        assertThat(nextPut(100)).isEqualTo(1_000);
    }

    @Test
    void starts_again_after_a_trickle() {
        load(200_000, 5);
        for (int i = 0; i < 3; i++) {
            nowMs += 1_000;
            put(1, 0);
        }

        assertThat(size.hasRoom(1, 100, 0)).isFalse();
    }

    @Test
    void keeps_wide_records_within_the_share_of_the_heap() {
        load(200_000, 5);
        bytesMax = 4 << 20;

        assertThat(nextPut(5_000)).isEqualTo(2 * POLL_RECORDS);
    }

    @Test
    void takes_no_further_poll_into_an_old_batch() {
        load(200_000, 5);

        assertThat(size.hasRoom(POLL_RECORDS, 100, PutSize.DURATION_MS_MAX)).isFalse();
    }

    @Test
    void of_one_poll_never_grows() {
        size = PutSize.onePoll();
        load(200_000, 5);

        assertThat(nextPut(0)).isEqualTo(POLL_RECORDS);
    }
}
