package dev.millrace.connector.storage.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.local.LocalFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RemainingRecordsTest {

    private final RemainingRecords remaining = new RemainingRecords();
    private final Location first = new LocalFile(Path.of("a.csv"));
    private final Location second = new LocalFile(Path.of("b.csv"));

    @Test
    void extrapolates_the_records_per_byte_over_all_files() {
        remaining.plan(first, 1_000);
        remaining.plan(second, 3_000);
        assertThat(remaining.estimate(0, first, 1_000)).isEqualTo(-1);
        assertThat(remaining.estimate(50, first, 500)).isEqualTo(350);
        remaining.finish(first);
        assertThat(remaining.estimate(200, second, 2_000)).isEqualTo(200);
    }

    @Test
    void a_compressed_file_of_an_earlier_run_has_nothing_left() {
        remaining.plan(first, -7_000);
        remaining.plan(second, 100);
        remaining.finish(first);
        assertThat(remaining.estimate(1, second, 90)).isEqualTo(9);
    }
}
