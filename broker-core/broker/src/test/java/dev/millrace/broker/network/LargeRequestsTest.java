package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeRequestsTest {

    private final LargeRequests large = new LargeRequests(1_000, Runnable::run);
    private final List<LargeRequests.Reservation> started = new ArrayList<>();

    @Test
    void shares_as_much_as_stays_free() {
        assertThat(large.tryShare(251)).isNull();
        LargeRequests.Reservation first = large.tryShare(250);
        assertThat(large.tryShare(126)).isNull();

        first.release();
        first.release();

        assertThat(large.tryShare(251)).isNull();
        assertThat(large.tryShare(250)).isNotNull();
    }

    @Test
    void starts_larger_requests_one_at_a_time_and_lets_smaller_ones_pass() {
        large.reserve(1_000, started::add);
        large.reserve(1_000, started::add);
        large.reserve(1_000, started::add);
        assertThat(started).hasSize(1);

        large.tryShare(100).release();
        assertThat(started).hasSize(1);

        started.get(0).release();
        assertThat(started).hasSize(2);
    }
}
