package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.log.AppendResult;
import dev.millrace.broker.log.Batches;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.simulation.ManualLoop;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class PartitionsTest extends PartitionsTestBase {
    private static final long FILE_DELETE_DELAY_MS = 60_000;

    @BeforeEach
    void start() throws IOException {
        start(new MetadataEntry[0]);
    }

    private RecordedCallback<AppendResult> append(Partition partition, String value) {
        RecordedCallback<AppendResult> callback = new RecordedCallback<>();
        partition.writes().append(Batches.of(loop.nowMs(), value), (short) -1, 0, callback);
        return callback;
    }

    private List<String> directories() {
        return Stream.of(disk, otherDisk)
                .flatMap(one -> one.list("").stream())
                .filter(Disk.Entry::directory)
                .map(Disk.Entry::name)
                .toList();
    }

    @Nested
    class WhenATopicIsCreated {

        @Test
        void opens_its_partitions_before_reporting_ready() {
            happens(topic("orders", ORDERS, 2));

            assertThat(notifications)
                    .containsExactlyInAnyOrder("leading 0", "leading 1", "ready")
                    .endsWith("ready");
            assertThat(append(partition(ORDERS, 1), "a").answer().baseOffset()).isZero();
        }

        @Test
        void names_directories_as_kafka_does() {
            happens(topic("orders", ORDERS, 2));

            assertThat(directories()).containsExactlyInAnyOrder("orders-0", "orders-1");
        }

        @Test
        void spreads_partitions_over_the_disks() {
            happens(topic("orders", ORDERS, 4));

            assertThat(disk.list("")).hasSize(2);
            assertThat(otherDisk.list("")).hasSize(2);
        }

        @Test
        void spreads_partitions_over_the_loops() {
            happens(topic("orders", ORDERS, 4));

            assertThat(partitions.all().stream().filter(partition -> partition.loop() == loop))
                    .hasSize(2);
        }

        @Test
        void creates_only_partitions_with_a_replica_on_this_broker() {
            happens(
                    new MetadataEvent.TopicCreated("orders", ORDERS),
                    new MetadataEvent.PartitionAdded(
                            ORDERS, new PartitionImage(0, 2, 0, 0, List.of(2, 3), List.of(2, 3))),
                    added(ORDERS, 1));

            assertThat(partitions.find(ORDERS, 0)).isNull();
            assertThat(partitions.find(ORDERS, 1)).isNotNull();
        }

        @Test
        void opens_added_partitions() {
            happens(topic("orders", ORDERS, 1));
            append(partition(ORDERS, 0), "a");

            happens(added(ORDERS, 1));

            assertThat(append(partition(ORDERS, 0), "b").answer().baseOffset()).isEqualTo(1);
            assertThat(append(partition(ORDERS, 1), "c").answer().baseOffset()).isZero();
        }
    }

    @Nested
    class WhileALogDirectoryIsCordoned {

        private List<String> names(SimulatedDisk disk) {
            return disk.list("").stream().map(Disk.Entry::name).toList();
        }

        @Test
        void creates_partitions_in_the_other_directories() {
            happens(cordon("/first"));

            happens(topic("orders", ORDERS, 4));

            assertThat(partitions.cordonedLogDirs()).containsExactly("/first");
            assertThat(disk.list("")).isEmpty();
            assertThat(otherDisk.list("")).hasSize(4);
        }

        @Test
        void keeps_existing_partitions_in_place() throws IOException {
            happens(topic("orders", ORDERS, 2));
            List<String> there = names(disk);

            happens(cordon("/first"));

            assertThat(there).hasSize(1);
            assertThat(names(disk)).isEqualTo(there);
            assertThat(append(partition(ORDERS, 0), "a").answer().baseOffset()).isZero();
            assertThat(append(partition(ORDERS, 1), "a").answer().baseOffset()).isZero();
        }

        @Test
        void uses_the_first_directory_when_all_are_cordoned() {
            happens(cordon("*"));

            happens(topic("orders", ORDERS, 2));

            assertThat(partitions.cordonedLogDirs()).containsExactly("/first", "/second");
            assertThat(names(disk)).containsExactlyInAnyOrder("orders-0", "orders-1");
        }

        @Test
        void respects_a_directory_chosen_before() {
            partitions.moves().setPreferredLogDir("/first", "orders", 0);
            happens(cordon("/first"));

            happens(topic("orders", ORDERS, 1));

            assertThat(names(disk)).containsExactly("orders-0");
        }

        @Test
        void uses_the_directory_again_afterwards() {
            happens(cordon("/first"));
            happens(topic("orders", ORDERS, 1));

            happens(cordon(""));

            happens(topic("users", USERS, 1));
            assertThat(names(disk)).containsExactly("users-0");
        }

        @Test
        void ignores_cordons_before_metadata_version_30() {
            happens(new MetadataEvent.FeatureLevelChanged("metadata.version", (short) 29), cordon("/first"));
            assertThat(partitions.cordonedLogDirs()).isEmpty();

            happens(new MetadataEvent.FeatureLevelChanged("metadata.version", (short) 30));
            assertThat(partitions.cordonedLogDirs()).containsExactly("/first");
        }

        @Test
        void ignores_an_unknown_directory() {
            happens(cordon("/third,/second"));

            assertThat(partitions.cordonedLogDirs()).containsExactly("/second");
        }
    }

    @Nested
    class WhenATopicIsDeleted {

        @BeforeEach
        void create() {
            happens(topic("orders", ORDERS, 2));
            append(partition(ORDERS, 0), "old");
            notifications.clear();
        }

        @Test
        void deletes_the_files_after_a_delay() {
            happens(new MetadataEvent.TopicDeleted(ORDERS));

            assertThat(notifications)
                    .containsExactlyInAnyOrder("resigned 0", "resigned 1", "ready")
                    .endsWith("ready");
            assertThat(partitions.find(ORDERS, 0)).isNull();
            assertThat(directories()).containsExactlyInAnyOrder("orders-0.0-delete", "orders-1.0-delete");

            advance(FILE_DELETE_DELAY_MS - 1);
            assertThat(directories()).hasSize(2);
            advance(1);
            assertThat(directories()).isEmpty();
        }

        @Test
        void keeps_the_deletion_after_a_power_failure() throws IOException {
            happens(new MetadataEvent.TopicDeleted(ORDERS));

            disk.failPower();
            otherDisk.failPower();
            assertThat(directories()).containsExactlyInAnyOrder("orders-0.0-delete", "orders-1.0-delete");
        }

        @Test
        void starts_empty_when_the_topic_is_recreated_at_once() {
            log.commit(entry(new MetadataEvent.TopicDeleted(ORDERS)));
            log.commit(entry(topic("orders", USERS, 2)));
            settle();

            assertThat(append(partition(USERS, 0), "new").answer().baseOffset()).isZero();
            advance(FILE_DELETE_DELAY_MS);
            assertThat(directories()).containsExactlyInAnyOrder("orders-0", "orders-1");
        }

        @Test
        void deletes_a_partition_that_is_being_opened() {
            log.commit(entry(topic("users", USERS, 1)));
            log.commit(entry(new MetadataEvent.TopicDeleted(USERS)));
            settle();
            advance(FILE_DELETE_DELAY_MS);

            assertThat(directories()).containsExactlyInAnyOrder("orders-0", "orders-1");
        }
    }

    @Nested
    class WhenSettingsChange {

        @BeforeEach
        void create() {
            happens(topic("orders", ORDERS, 1));
        }

        @Test
        void applies_topic_settings() {
            happens(new MetadataEvent.ConfigChanged(
                    new ConfigResource(ConfigResource.Type.TOPIC, "orders"), "max.message.bytes", "10"));

            assertThat(append(partition(ORDERS, 0), "a").error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        }

        @Test
        void applies_broker_settings() {
            happens(new MetadataEvent.ConfigChanged(
                    new ConfigResource(ConfigResource.Type.BROKER, ""), "message.max.bytes", "10"));

            assertThat(append(partition(ORDERS, 0), "a").error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        }

        @Test
        void applies_retention() {
            happens(
                    new MetadataEvent.ConfigChanged(
                            new ConfigResource(ConfigResource.Type.TOPIC, "orders"), "retention.ms", "100"),
                    new MetadataEvent.ConfigChanged(
                            new ConfigResource(ConfigResource.Type.TOPIC, "orders"), "internal.segment.bytes", "200"));
            Partition partition = partition(ORDERS, 0);
            append(partition, "x".repeat(60));
            append(partition, "x".repeat(60));

            ((ManualLoop) partition.loop()).advance(1000);

            assertThat(partition.logStartOffset()).isEqualTo(2);
        }
    }

    @Nested
    class AfterARestart {

        private final MetadataEntry[] entries = {
            new MetadataEntry(0, 0, List.of(topic("orders", ORDERS, 2))),
        };

        @BeforeEach
        void create_a_partition_with_a_record() throws IOException {
            start(entries);
            append(partition(ORDERS, 0), "kept");
        }

        @Test
        void keeps_records_after_a_clean_shutdown() throws IOException {
            List<String> closed = new ArrayList<>();
            partitions.close(() -> closed.add("closed"));
            assertThat(closed).isEmpty();
            settle();
            assertThat(closed).containsExactly("closed");
            disk.failPower();
            otherDisk.failPower();

            start(entries);

            assertThat(partition(ORDERS, 0).logEndOffset()).isEqualTo(1);
            assertThat(partition(ORDERS, 0).highWatermark()).isEqualTo(1);
        }

        @Test
        void keeps_records_after_a_shutdown_that_has_no_time_to_mark_the_logs() throws IOException {
            partitions.close(() -> {});
            advance(Partitions.HURRY_AFTER_MS);
            assertThat(partitions.closedCleanly()).isTrue();
            assertThat(List.of(disk, otherDisk)).noneMatch(one -> one.exists("orders-0/clean-shutdown"));
            disk.failPower();
            otherDisk.failPower();

            start(entries);

            assertThat(partition(ORDERS, 0).highWatermark()).isEqualTo(1);
        }

        @Test
        void keeps_records_after_a_killed_process() throws IOException {
            disk.killProcess();
            otherDisk.killProcess();

            start(entries);

            assertThat(partition(ORDERS, 0).logEndOffset()).isEqualTo(1);
        }

        @Test
        void renames_the_directory_of_an_earlier_topic_of_the_same_name() throws IOException {
            disk.killProcess();
            otherDisk.killProcess();

            start(new MetadataEntry(0, 0, List.of(topic("orders", USERS, 1))));

            assertThat(partition(USERS, 0).logEndOffset()).isZero();
            assertThat(directories()).contains("orders-0." + ORDERS + "-stray");
        }

        @Test
        void keeps_directories_without_a_topic() throws IOException {
            disk.killProcess();
            otherDisk.killProcess();

            start(new MetadataEntry[0]);

            assertThat(directories()).containsExactlyInAnyOrder("orders-0", "orders-1");
        }

        @Test
        void finishes_an_interrupted_deletion() throws IOException {
            disk.killProcess();
            otherDisk.killProcess();
            disk.createDirectory("users-0.0-delete");
            disk.place("users-0.0-delete/file", new byte[] {1});

            start(entries);

            assertThat(directories()).doesNotContain("users-0.0-delete");
        }

        @Test
        void refuses_to_start_with_a_partition_on_two_disks() throws IOException {
            partitions.close(() -> {});
            settle();
            disk.createDirectory("users-0");
            otherDisk.createDirectory("users-0");

            assertThatThrownBy(() -> start(entries))
                    .isInstanceOf(KafkaException.class)
                    .hasMessageContaining("users-0");
        }
    }

    @Test
    void knows_the_log_directory_of_each_partition() {
        happens(topic("orders", ORDERS, 1));

        assertThat(partitions.logDirOf(new TopicIdPartition(ORDERS, new TopicPartition("orders", 0))))
                .isEqualTo(disk.describe(""));
        assertThat(partitions.logDirs()).containsExactly(disk.describe(""), otherDisk.describe(""));
    }
}
