package dev.millrace.broker.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DiskPoolTest {

    @Test
    void reports_errors_as_fatal_but_not_exceptions() {
        List<String> reported = new CopyOnWriteArrayList<>();
        DiskPool pool = new DiskPool(1, (owner, error) -> reported.add(owner + " " + error.getMessage()));
        pool.execute(() -> {
            throw new LinkageError("a missing class");
        });
        pool.execute(() -> {
            throw new IllegalStateException("a failed task");
        });
        pool.close();
        assertThat(reported).containsExactly("disk pool a missing class");
    }
}
