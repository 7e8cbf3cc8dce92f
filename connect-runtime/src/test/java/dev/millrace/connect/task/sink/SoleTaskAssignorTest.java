package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class SoleTaskAssignorTest {
    private static final Cluster CLUSTER = new Cluster(
            "",
            List.of(),
            Stream.of(0, 1)
                    .map(partition -> new PartitionInfo("t", partition, null, new Node[0], new Node[0]))
                    .toList(),
            Set.of(),
            Set.of());

    private final Member first = new Member();
    private final Member second = new Member();

    private static final class Member {
        final SoleTaskAssignor.Wish wish = new SoleTaskAssignor.Wish(2);
        final SoleTaskAssignor assignor = new SoleTaskAssignor();
        List<TopicPartition> owned = List.of();

        Member() {
            Map<String, Object> settings =
                    new HashMap<>(Map.of("partition.assignment.strategy", CooperativeStickyAssignor.class.getName()));
            wish.addTo(settings);
            assignor.configure(settings);
        }

        Subscription join() {
            return new Subscription(List.of("t"), assignor.subscriptionUserData(Set.of("t")), owned);
        }
    }

    /** Returns how many partitions each member has afterwards. */
    @SuppressWarnings("removal") // Only a running consumer has other metadata.
    private List<Integer> rebalance() {
        var group = new GroupSubscription(Map.of("first", first.join(), "second", second.join()));
        first.assignor.assign(CLUSTER, group).groupAssignment().forEach((name, assignment) -> {
            Member member = name.equals("first") ? first : second;
            member.owned = assignment.partitions();
            member.assignor.onAssignment(assignment, new ConsumerGroupMetadata("sink"));
        });
        return List.of(first.owned.size(), second.owned.size());
    }

    @Test
    void a_task_has_all_partitions_while_it_wants_them_once_the_other_has_given_them_up() {
        assertThat(rebalance()).containsExactly(1, 1);

        second.wish.isWanted = true;
        assertThat(rebalance()).containsExactly(0, 1);
        assertThat(rebalance()).containsExactly(0, 2);
        assertThat(second.wish.isGranted).isTrue();

        second.wish.isWanted = false;
        rebalance();
        assertThat(rebalance()).containsExactly(1, 1);
    }

    @Test
    void it_has_the_name_of_the_usual_assignor() {
        assertThat(first.assignor.name()).isEqualTo("cooperative-sticky");
    }
}
