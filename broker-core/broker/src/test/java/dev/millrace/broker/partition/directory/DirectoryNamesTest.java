package dev.millrace.broker.partition.directory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryNamesTest {

    @ParameterizedTest
    @CsvSource({"1, 0", "249, 0", "249, 99999", "240, 7"})
    void stays_within_the_file_systems_limit_when_a_directory_is_deleted(int topicLength, int partition) {
        String name = DirectoryNames.of("t".repeat(topicLength), partition);

        String deleted = DirectoryNames.deleted(name, 12);

        assertThat(deleted).hasSizeLessThanOrEqualTo(255).endsWith(".12-delete");
        assertThat(DirectoryNames.isPartition(deleted)).isFalse();
    }

    @Test
    void distinguishes_deleted_directories_of_the_same_partition() {
        String name = DirectoryNames.of("t".repeat(249), 3);

        assertThat(DirectoryNames.deleted(name, 0)).isNotEqualTo(DirectoryNames.deleted(name, 1));
    }
}
