package dev.millrace.broker.metadata.controller;

import static dev.millrace.broker.metadata.controller.ControllerScenario.newTopic;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.command.CreatePartitions;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.image.ClusterSamples;
import dev.millrace.broker.metadata.image.MetadataEvent;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A standalone node whose heap holds 251 partitions. */
class HeapBudgetTest {

    private final ControllerScenario scenario = new ControllerScenario(
                    ControllerSettings.DEFAULT.with(new PartitionLimit(2 << 20, Set.of("connect-configs"))))
            .givenBrokers(1)
            .givenTopic("old", 100, 200);

    private @Nullable ApiException increase(String topic, int count) {
        List<CreatePartitions.Outcome> outcomes = scenario.when(callback ->
                new CreatePartitions(List.of(new CreatePartitions.Increase(topic, count, null)), false, callback));
        return outcomes.get(0).error();
    }

    @Test
    void refuses_a_topic_whole_and_names_the_limit_and_the_remedy() {
        assertThat(scenario.create(newTopic("orders", 52, 1)).get(0).error())
                .isInstanceOf(PolicyViolationException.class)
                .hasMessage(
                        "Topic orders can't get 52 new partition(s): node 1 holds 200, and its heap of 2 MB has room"
                                + " for 51 more. Delete topics, or restart the node with a larger MILLRACE_HEAP.");
        assertThat(scenario.events()).isEmpty();
        assertThat(scenario.create(newTopic("orders", 51, 1)).get(0).error()).isNull();
    }

    @Test
    void counts_the_earlier_topics_of_a_request_but_not_the_refused_ones() {
        List<CreateTopics.Outcome> outcomes =
                scenario.create(newTopic("a", 30, 1), newTopic("b", 30, 1), newTopic("c", 20, 1));

        assertThat(outcomes).extracting(outcome -> outcome.error() == null).containsExactly(true, false, true);
    }

    @Test
    void refuses_further_partitions_whole() {
        assertThat(increase("old", 252)).isInstanceOf(PolicyViolationException.class);
        assertThat(scenario.events()).isEmpty();
        assertThat(increase("old", 251)).isNull();
    }

    @Test
    void a_deletion_makes_room() {
        scenario.given(new MetadataEvent.TopicDeleted(ClusterSamples.id(100)));

        assertThat(scenario.create(newTopic("orders", 251, 1)).get(0).error()).isNull();
    }

    @Test
    void a_node_over_its_limit_creates_only_internal_topics() {
        scenario.givenTopic("older", 101, 200);

        List<CreateTopics.Outcome> outcomes = scenario.create(
                newTopic("__consumer_offsets", 50, 1), newTopic("connect-configs", 1, 1), newTopic("orders", 1, 1));

        assertThat(outcomes).extracting(outcome -> outcome.error() == null).containsExactly(true, true, false);
        assertThat(increase("connect-configs", 2)).hasMessageContaining("room for 0 more");
    }
}
