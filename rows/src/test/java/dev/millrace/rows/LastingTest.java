package dev.millrace.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LastingTest {
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void work_begins_again_after_errors_and_exceptions_until_it_returns() {
        Lasting.Work work = () -> {
            switch (attempts.incrementAndGet()) {
                case 1 -> throw new OutOfMemoryError("Java heap space");
                case 2 -> throw new IllegalStateException("a fault");
                default -> {}
            }
        };

        new Lasting(work, 0).run();

        assertThat(attempts).hasValue(3);
    }

    @Test
    void work_that_fails_because_it_is_interrupted_does_not_begin_again() {
        Lasting.Work work = () -> {
            attempts.incrementAndGet();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted in a client");
        };

        new Lasting(work).run();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(attempts).hasValue(1);
    }
}
