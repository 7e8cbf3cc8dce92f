package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OptionalTransactionsTest {
    private final List<MockProducer<byte[], byte[]>> producers = new ArrayList<>();
    private @Nullable RuntimeException refusal;
    private final ConfigWriter writer = new OptionalTransactions(
            new StorageLog(new MockConsumer<>("earliest"), new MockProducer<>(), null, Map.of()), "configs", () -> {
                var producer = new MockProducer<byte[], byte[]>();
                producer.initTransactionException = refusal;
                producers.add(producer);
                return producer;
            });

    @Test
    void asks_for_no_transaction_before_the_first_rollout() {
        assertThat(writer.isAtomic()).isFalse();
        assertThat(producers).isEmpty();
    }

    @Test
    void rollouts_are_atomic_from_the_moment_that_the_cluster_grants_transactions() {
        refusal = new TransactionalIdAuthorizationException("no ACL");
        assertThat(writer.forRollout().isAtomic()).isFalse();

        refusal = null;
        assertThat(writer.forRollout().isAtomic()).isTrue();
        assertThat(writer.forRollout().isAtomic()).isTrue();

        assertThat(producers).hasSize(2).allMatch(MockProducer::closed);
    }
}
