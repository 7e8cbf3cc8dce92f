package dev.millrace.broker.partition.directory;

import static dev.millrace.broker.partition.directory.DiskFullReporter.REMINDER_INTERVAL_MS;
import static dev.millrace.broker.partition.directory.DiskFullReporter.Report.FIRST;
import static dev.millrace.broker.partition.directory.DiskFullReporter.Report.NOTHING;
import static dev.millrace.broker.partition.directory.DiskFullReporter.Report.REMINDER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.partition.directory.DiskFullReporter.Report;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class DiskFullReporterTest {
    private static final long NOW = 1_000_000;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition USERS = new TopicPartition("users", 0);

    private final DiskFullReporter disks = new DiskFullReporter();

    private Report full(TopicPartition partition, long nowMs) {
        return disks.onFull(partition, "no room", nowMs);
    }

    @Test
    void logs_the_first_rejection_of_each_partition() {
        assertThat(full(ORDERS, NOW)).isEqualTo(FIRST);
        assertThat(full(USERS, NOW)).isEqualTo(FIRST);
    }

    @Test
    void does_not_log_every_rejection() {
        full(ORDERS, NOW);

        for (int i = 1; i < 1000; i++) {
            assertThat(full(ORDERS, NOW + i)).isEqualTo(NOTHING);
        }
        assertThat(full(ORDERS, NOW + REMINDER_INTERVAL_MS - 1)).isEqualTo(NOTHING);
    }

    @Test
    void logs_one_reminder_per_minute_for_all_partitions() {
        full(ORDERS, NOW);
        full(USERS, NOW + 1);

        assertThat(full(USERS, NOW + REMINDER_INTERVAL_MS)).isEqualTo(REMINDER);
        assertThat(full(ORDERS, NOW + REMINDER_INTERVAL_MS)).isEqualTo(NOTHING);
        assertThat(full(ORDERS, NOW + 2 * REMINDER_INTERVAL_MS - 1)).isEqualTo(NOTHING);
        assertThat(full(ORDERS, NOW + 2 * REMINDER_INTERVAL_MS)).isEqualTo(REMINDER);
    }

    @Test
    void starts_the_minute_with_the_first_full_partition() {
        full(ORDERS, NOW);
        disks.onSpace(ORDERS);
        full(USERS, NOW + REMINDER_INTERVAL_MS);

        assertThat(full(USERS, NOW + REMINDER_INTERVAL_MS + 1)).isEqualTo(NOTHING);
        assertThat(full(USERS, NOW + 2 * REMINDER_INTERVAL_MS)).isEqualTo(REMINDER);
    }

    @Test
    void stops_when_the_partition_has_space_again() {
        assertThat(disks.onSpace(ORDERS)).isFalse();
        full(ORDERS, NOW);

        assertThat(disks.onSpace(ORDERS)).isTrue();
        assertThat(disks.onSpace(ORDERS)).isFalse();
        assertThat(full(ORDERS, NOW + 1)).isEqualTo(FIRST);
    }
}
