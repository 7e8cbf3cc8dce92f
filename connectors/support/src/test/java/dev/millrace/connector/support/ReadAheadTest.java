package dev.millrace.connector.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;

class ReadAheadTest {

    private static final long WAIT_MS = Patience.LIMIT.toMillis();

    private final ReadAhead<String> queue = new ReadAhead<>(100);

    @Test
    void a_full_queue_takes_no_batch_until_a_poll_makes_room() throws Exception {
        queue.put("large", 500);
        assertThat(queue.offer("next", 0)).isFalse();
        queue.start("reader", () -> queue.put("next", 60));

        assertThat(queue.poll(0)).isEqualTo("large");

        assertThat(queue.poll(WAIT_MS)).isEqualTo("next");
    }

    @Test
    void the_worker_is_busy_with_a_batch_until_it_polls_again() throws Exception {
        queue.put("first");
        assertThat(queue.awaitWorker(0)).isFalse();

        queue.poll(0);
        assertThat(queue.awaitWorker(0)).isFalse();

        queue.poll(0);
        assertThat(queue.awaitWorker(0)).isTrue();
    }

    @Test
    void a_failure_comes_after_the_batches_before_it_and_is_no_end_of_the_input() throws Exception {
        queue.start("reader", () -> {
            queue.put("first");
            queue.caughtUp(true);
            throw new ConnectException("broken");
        });

        assertThat(queue.poll(WAIT_MS)).isEqualTo("first");
        assertThatThrownBy(() -> queue.poll(WAIT_MS)).hasMessage("broken");
        assertThat(queue.isCaughtUp()).isFalse();
    }

    @Test
    void closing_ends_a_reader_that_waits_for_room_without_a_failure() throws Exception {
        queue.put("large", 100);
        queue.start("reader", () -> queue.put("next"));

        queue.close();

        await().until(queue::awaitEnd);
        assertThat(queue.poll(0)).isNull();
    }
}
