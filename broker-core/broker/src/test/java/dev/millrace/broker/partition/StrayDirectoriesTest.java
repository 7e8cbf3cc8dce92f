package dev.millrace.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    private final Set<Uuid> registered = new HashSet<>();
    private int starts;

    @BeforeEach
    void write() throws IOException {
        incarnations = new Incarnations(new Uuid(7, 0), registered::contains);
        start();
        happens(topic("orders", ORDERS, 1));
        append(ORDERS, 0, "a");
    }

    private void restartInCluster(MetadataEvent... known) throws IOException {
        registered.add(incarnations.own());
        incarnations = new Incarnations(new Uuid(7, ++starts), registered::contains);
        restart(known);
    }

    private void restartAfterLossOfMetadata(MetadataEvent... known) throws IOException {
        registered.clear();
        incarnations = new Incarnations(new Uuid(7, ++starts), registered::contains);
        restart(known);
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
        restartInCluster();

        assertThat(directories()).isEmpty();
    }

    @Test
    void deletes_the_records_of_a_deleted_topic_whose_name_is_in_use_again() throws IOException {
        restartInCluster(topic("orders", USERS, 1));

        assertThat(partition(USERS, 0).logEndOffset()).isZero();
        assertThat(directories()).containsExactly("orders-0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void starts_empty_when_a_replica_that_was_moved_away_comes_back(boolean historyIsKnown) throws IOException {
        if (historyIsKnown) {
            restartInCluster(movedAway());
        } else {
            restartAfterLossOfMetadata(movedAway());
        }
        assertThat(directories()).isEqualTo(historyIsKnown ? List.of() : List.of(RENAMED));

        happens(new MetadataEvent.PartitionChanged(ORDERS, on(1, 2)));

        assertThat(partition(ORDERS, 0).logEndOffset()).isZero();
    }

    @Test
    void keeps_the_records_under_another_name_for_good_if_the_metadata_was_lost() throws IOException {
        restartAfterLossOfMetadata();
        restartInCluster();

        assertThat(directories()).containsExactly(RENAMED);
    }

    @Test
    void renames_a_second_stray_of_one_partition_too() throws IOException {
        restartAfterLossOfMetadata();
        create(disk, "orders", ORDERS);
        restartAfterLossOfMetadata();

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

        restartInCluster(topic("orders", current, 1));

        assertThat(partition(current, 0).logEndOffset()).isEqualTo(firstDiskIsCurrent ? 1 : 0);
        assertThat(partitions.logDirOf(partition(current, 0).id()))
                .isEqualTo((firstDiskIsCurrent ? disk : otherDisk).describe(""));
        assertThat(directories()).containsExactly("orders-0");
    }

    @Test
    void renames_such_a_namesake_on_a_standalone_node() throws IOException {
        create(otherDisk, "orders", USERS);
        incarnations = null;

        restart(topic("orders", USERS, 1));

        assertThat(partition(USERS, 0).logEndOffset()).isZero();
        assertThat(directories()).containsExactlyInAnyOrder("orders-0", RENAMED);
    }
}
