package dev.millrace.connect.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {
    private static final long MB = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        "600, 60,",
        "600, 59, LOW_DISK",
        "600, 1, FULL_DISK",
        "50000, 2500,",
        "50000, 1999, LOW_DISK",
        "4000000, 200000,",
        "4000000, 39000, LOW_DISK",
        "4000000, 0, FULL_DISK"
    })
    void the_limit_follows_the_size_of_the_disk(long totalMb, long freeMb, Code expected) {
        assertThat(new DiskSpace(1, totalMb * MB, freeMb * MB)
                        .problem()
                        .map(Problem::code)
                        .orElse(null))
                .isEqualTo(expected);
    }

    @Test
    void a_directory_without_sizes_is_not_full() {
        assertThat(DiskSpace.of(1, List.of(new LogDirDescription(null, Map.of()))))
                .isEmpty();
    }

    @Test
    void a_small_empty_disk_hides_no_large_one_that_is_low() {
        var low = new DiskSpace(2, 50_000 * MB, 1_000 * MB);

        assertThat(DiskSpace.worst(Stream.of(new DiskSpace(1, 600 * MB, 500 * MB), low)))
                .contains(low);
    }
}
