package dev.millrace.broker.partition.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.RemovedReplicas;
import dev.millrace.broker.partition.PartitionsTestBase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker of a cluster has a record in orders-0, and restarts with other metadata. */
class StrayDirectoriesTest extends PartitionsTestBase {

    private static final String RENAMED = "orders-0." + ORDERS + "-stray";

    private static final MetadataEvent[] CREATED = topic("orders", ORDERS, 1);
    private static final MetadataEvent[] DELETED = {new MetadataEvent.TopicDeleted(ORDERS)};
    private static final MetadataEvent[] MOVED_AWAY = {new MetadataEvent.PartitionChanged(ORDERS, on(2, 1))};
    private static final MetadataEvent[] MOVED_BACK = {new MetadataEvent.PartitionChanged(ORDERS, on(1, 2))};
    private static final MetadataEvent[] UNRELATED = {cordon("")};

    @BeforeEach
    void write() throws IOException {
        removed = new RemovedReplicas(1);
        start();
        happens(CREATED);
        append(ORDERS, 0, "a");
    }

    /** Restarts with a metadata log that has these entries. */
    private void restartInCluster(MetadataEvent[]... history) throws IOException {
        removed = new RemovedReplicas(1);
        ClusterImage image = ClusterImage.empty("c");
        List<MetadataEntry> entries = new ArrayList<>();
        for (MetadataEvent[] events : history) {
            entries.add(new MetadataEntry(0, entries.size(), List.of(events)));
            ImageBuilder next = new ImageBuilder(image);
            Stream.of(events).forEach(next::apply);
            ImageChange change = next.build(entries.size());
            removed.add(change);
            image = change.after();
        }
        restartOn(entries.toArray(MetadataEntry[]::new));
    }

    private List<String> directories() {
        return Stream.of(disk, otherDisk)
                .flatMap(one -> one.list("").stream())
                .filter(Disk.Entry::directory)
                .map(Disk.Entry::name)
                .toList();
    }

    private static MetadataEvent[] movedAway() {
        return new MetadataEvent[] {
            new MetadataEvent.TopicCreated("orders", ORDERS), new MetadataEvent.PartitionAdded(ORDERS, on(2, 1))
        };
    }

    private static PartitionImage on(int broker, int epoch) {
        return new PartitionImage(0, broker, epoch, epoch, List.of(broker), List.of(broker));
    }

    private static void create(Disk disk, String topic, Uuid id) throws IOException {
        LogDirectories.prepare(new LogDirectories.Place(disk, topic + "-0"), new TopicIdPartition(id, 0, topic));
    }

    @Test
    void keeps_an_assigned_replica() throws IOException {
        restartInCluster(topic("orders", ORDERS, 1));

        assertThat(partition(ORDERS, 0).logEndOffset()).isEqualTo(1);
    }

    @Test
    void deletes_the_directory_of_a_deleted_topic() throws IOException {
        restartInCluster(CREATED, DELETED);

        assertThat(directories()).isEmpty();
    }

    @Test
    void deletes_the_records_of_a_deleted_topic_whose_name_is_in_use_again() throws IOException {
        restartInCluster(CREATED, DELETED, topic("orders", USERS, 1));

        assertThat(partition(USERS, 0).logEndOffset()).isZero();
        assertThat(directories()).containsExactly("orders-0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void starts_empty_when_a_replica_that_was_moved_away_comes_back(boolean logHasTheMove) throws IOException {
        if (logHasTheMove) {
            restartInCluster(CREATED, MOVED_AWAY);
        } else {
            restartInCluster(movedAway());
        }
        assertThat(directories()).isEqualTo(logHasTheMove ? List.of() : List.of(RENAMED));

        happens(MOVED_BACK);

        assertThat(partition(ORDERS, 0).logEndOffset()).isZero();
    }

    @Test
    void keeps_a_topic_that_is_newer_than_the_metadata_under_another_name_for_good() throws IOException {
        restartInCluster(UNRELATED);
        restartInCluster(UNRELATED, UNRELATED);

        assertThat(directories()).containsExactly(RENAMED);
    }

    @Test
    void keeps_a_partition_that_is_newer_than_the_metadata() throws IOException {
        happens(added(ORDERS, 1));

        restartInCluster(CREATED);

        assertThat(directories()).containsExactlyInAnyOrder("orders-0", "orders-1." + ORDERS + "-stray");
    }

    @Test
    void keeps_a_replica_whose_return_is_newer_than_the_metadata() throws IOException {
        happens(MOVED_AWAY);
        happens(MOVED_BACK);
        advance(60_000);

        restartInCluster(CREATED, MOVED_AWAY, UNRELATED, UNRELATED);

        assertThat(directories()).containsExactly(RENAMED);
    }

    @Test
    void deletes_a_replica_that_has_moved_away_again() throws IOException {
        happens(MOVED_AWAY);
        happens(MOVED_BACK);
        advance(60_000);

        restartInCluster(CREATED, MOVED_AWAY, MOVED_BACK, MOVED_AWAY);

        assertThat(directories()).isEmpty();
    }

    @Test
    void keeps_the_records_of_a_topic_that_a_snapshot_lacks_while_it_runs() throws IOException {
        fromSnapshot = true;

        happens(DELETED);
        advance(60_000);

        assertThat(directories()).containsExactly(RENAMED);
        disk.rename(RENAMED, "orders-0");
        restartInCluster(CREATED);
        assertThat(partition(ORDERS, 0).logEndOffset()).isEqualTo(1);
    }

    @Test
    void renames_a_second_stray_of_one_partition_too() throws IOException {
        restartInCluster(UNRELATED);
        create(disk, "orders", ORDERS);
        restartInCluster(UNRELATED);

        assertThat(directories()).hasSize(2).allMatch(name -> name.endsWith("-stray"));
    }

    @Test
    void deletes_no_directory_that_an_operator_may_have_made() throws IOException {
        disk.createDirectory("backup-2024");
        create(disk, "copy", ORDERS);

        restartInCluster(topic("orders", ORDERS, 1));

        assertThat(directories())
                .containsExactlyInAnyOrder(
                        "orders-0", "copy-0." + ORDERS + "-stray", "backup-2024." + Uuid.ZERO_UUID + "-stray");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tells_a_repaired_disks_old_topic_from_its_namesake(boolean firstDiskIsCurrent) throws IOException {
        create(otherDisk, "orders", USERS);
        Uuid current = firstDiskIsCurrent ? ORDERS : USERS;
        Uuid old = firstDiskIsCurrent ? USERS : ORDERS;

        restartInCluster(
                topic("orders", old, 1),
                new MetadataEvent[] {new MetadataEvent.TopicDeleted(old)},
                topic("orders", current, 1));

        assertThat(partition(current, 0).logEndOffset()).isEqualTo(firstDiskIsCurrent ? 1 : 0);
        assertThat(partitions.logDirOf(partition(current, 0).id()))
                .isEqualTo((firstDiskIsCurrent ? disk : otherDisk).describe(""));
        assertThat(directories()).containsExactly("orders-0");
    }

    @Test
    void renames_such_a_namesake_on_a_standalone_node() throws IOException {
        create(otherDisk, "orders", USERS);
        removed = null;

        restart(topic("orders", USERS, 1));

        assertThat(partition(USERS, 0).logEndOffset()).isZero();
        assertThat(directories()).containsExactlyInAnyOrder("orders-0", RENAMED);
    }
}
