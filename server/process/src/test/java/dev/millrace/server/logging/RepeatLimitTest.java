package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RepeatLimitTest {

    private final Lines written = new Lines();
    private final Queue<Runnable> periodEnds = new ArrayDeque<>();
    private final RepeatLimit limit = new RepeatLimit(written, periodEnds::add);
    private final Logger logger = Logger.getAnonymousLogger();

    private static final class Lines extends Handler {
        final List<String> all = new ArrayList<>();

        @Override
        public void publish(LogRecord record) {
            all.add(record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @BeforeEach
    void connect() {
        logger.setUseParentHandlers(false);
        logger.setLevel(Level.INFO);
        logger.addHandler(limit);
    }

    private void log(Level level, String method, String message) {
        logger.logp(level, "Opener", method, message);
    }

    private void failToOpen(int partitions) {
        for (int i = 0; i < partitions; i++) {
            log(Level.SEVERE, "open", "can't open partition=t" + i + "-0 error=Too many open files");
        }
    }

    @Test
    void writes_ten_similar_lines_in_a_period_and_then_counts_the_others() {
        failToOpen(1000);
        assertThat(written.all).hasSize(10);
        assertThat(periodEnds).hasSize(1);

        periodEnds.remove().run();

        assertThat(written.all)
                .hasSize(11)
                .endsWith("Left out 990 similar line(s) of the past minute. The last: can't open partition=t999-0"
                        + " error=Too many open files");
        failToOpen(1000);
        assertThat(written.all).hasSize(21);
        assertThat(periodEnds).hasSize(1);
    }

    @Test
    void one_fault_does_not_hide_another_of_the_same_method() {
        failToOpen(1000);
        log(Level.SEVERE, "open", "can't open partition=t1-0 error=Permission denied");

        assertThat(written.all).last().asString().endsWith("Permission denied");
    }

    @Test
    void bounds_the_lines_of_a_method_even_if_all_differ() {
        for (int i = 0; i < 300; i++) {
            log(Level.WARNING, "read", "bad value " + "x".repeat(i));
        }
        log(Level.WARNING, "write", "disk full");
        periodEnds.remove().run();

        assertThat(written.all).hasSize(102).contains("disk full");
        assertThat(written.all).last().asString().startsWith("Left out 200 ");
    }

    @Test
    void writes_the_counts_when_it_is_closed() {
        failToOpen(12);
        limit.close();

        assertThat(written.all).last().asString().startsWith("Left out 2 ");
    }

    @Test
    void does_not_limit_information_or_other_handlers() {
        Lines captured = new Lines();
        logger.addHandler(captured);
        failToOpen(50);
        for (int i = 0; i < 50; i++) {
            log(Level.INFO, "start", "started");
        }

        assertThat(written.all).hasSize(60);
        assertThat(captured.all).hasSize(100);
    }
}
