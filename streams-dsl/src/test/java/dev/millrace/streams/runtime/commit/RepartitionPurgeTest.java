package dev.millrace.streams.runtime.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class RepartitionPurgeTest {

    private static final TopicPartition OWN = new TopicPartition("app-words-repartition", 0);
    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final long INTERVAL_MS = 100;

    private final List<Map<TopicPartition, RecordsToDelete>> requests = new ArrayList<>();
    private final List<KafkaFutureImpl<Void>> answers = new ArrayList<>();
    private final RepartitionPurge purge = new RepartitionPurge(Set.of(OWN.topic()), INTERVAL_MS, this::send);

    private KafkaFuture<Void> send(Map<TopicPartition, RecordsToDelete> request) {
        requests.add(request);
        var answer = new KafkaFutureImpl<Void>();
        answers.add(answer);
        return answer;
    }

    private static Map<TopicPartition, RecordsToDelete> before(long offset) {
        return Map.of(OWN, RecordsToDelete.beforeOffset(offset));
    }

    @Test
    void deletes_records_of_repartition_topics_up_to_the_committed_offsets() {
        purge.purge(0, Map.of(OWN, 7L, INPUT, 9L));
        assertThat(requests).containsExactly(before(7));
    }

    @Test
    void is_due_at_the_first_commit_and_then_once_in_an_interval() {
        assertThat(purge.due(-5)).isTrue();
        purge.purge(-5, Map.of(OWN, 7L));
        assertThat(purge.due(INTERVAL_MS - 6)).isFalse();
        assertThat(purge.due(INTERVAL_MS - 5)).isTrue();
    }

    @Test
    void sends_no_request_while_another_is_under_way() {
        purge.purge(0, Map.of(OWN, 7L));
        purge.purge(INTERVAL_MS, Map.of(OWN, 8L));
        assertThat(requests).hasSize(1);
        answers.get(0).complete(null);
        purge.purge(2 * INTERVAL_MS, Map.of(OWN, 9L));
        assertThat(requests).containsExactly(before(7), before(9));
    }

    @Test
    void sends_no_request_when_no_offset_has_moved() {
        purge.purge(0, Map.of(OWN, 7L));
        answers.get(0).complete(null);
        purge.purge(INTERVAL_MS, Map.of(OWN, 7L));
        assertThat(requests).hasSize(1);
    }

    @Test
    void tries_again_after_a_failure() {
        purge.purge(0, Map.of(OWN, 7L));
        answers.get(0).completeExceptionally(new TopicAuthorizationException("not allowed"));
        purge.purge(INTERVAL_MS, Map.of(OWN, 7L));
        assertThat(requests).containsExactly(before(7), before(7));
    }

    @Test
    void is_never_due_without_a_repartition_topic() {
        assertThat(new RepartitionPurge(Set.of(), INTERVAL_MS, this::send).due(0))
                .isFalse();
    }
}
