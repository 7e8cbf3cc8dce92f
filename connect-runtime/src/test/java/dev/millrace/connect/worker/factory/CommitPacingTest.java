package dev.millrace.connect.worker.factory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CommitPacingTest {
    private long nowMs;
    private final CommitPacing pacing = new CommitPacing(() -> Instant.ofEpochMilli(nowMs));

    @Test
    void only_repeated_slow_commits_cause_a_pause() {
        assertThat(pausesAfter(2, 2, 5_000, 2)).containsOnly(0);
        assertThat(pausesAfter(27, 5, 27, 27, 27, 27)).endsWith(2);
    }

    private long[] pausesAfter(long... commitsMs) {
        return LongStream.of(commitsMs)
                .map(tookMs -> pacing.pauseMsAfter(() -> nowMs += tookMs))
                .toArray();
    }
}
