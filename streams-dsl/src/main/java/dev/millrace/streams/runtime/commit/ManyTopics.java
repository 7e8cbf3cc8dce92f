package dev.millrace.streams.runtime.commit;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TopicLayout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Prepares the producer of a query with many views, each of which writes a result and changelogs.
 *
 * @param names the written topics; empty if they are so few that the defaults are right
 */
public record ManyTopics(Set<String> names) {
    private static final int FEW_MAX = 32;

    /**
     * The time that a transaction gets for each topic. Its flush carries the changes of all groups through the views above them, which takes many
     * times as long as reading did. A timeout would cost more than that: stores that have spilled are rebuilt from their changelogs.
     */
    private static final long TRANSACTION_MS_PER_TOPIC = 1_000;

    /** Stays below the default of {@code max.poll.interval.ms}, and far below the brokers' default limit for transactions. */
    private static final long TRANSACTION_MS_MAX = 240_000;

    /** Each partition takes a whole batch of the producer's buffer, which has twice this size. */
    private static final int ALL_BATCHES_BYTES = 16 << 20;

    private static final long LOOK_UP_TIMEOUT_S = 30;

    public static ManyTopics of(TopicLayout topics) {
        if (!(topics instanceof InternalTopics own && own.plan().isQuery())) {
            return new ManyTopics(Set.of());
        }
        Set<String> written = topics.operators().stream()
                .flatMap(operator -> Stream.concat(operator.writes().stream(), operator.changelogs().keySet().stream()))
                .collect(Collectors.toSet());
        return new ManyTopics(written.size() > FEW_MAX ? written : Set.of());
    }

    /** Returns the time that a transaction needs beyond the commit interval. */
    public long transactionMs() {
        return Math.min(TRANSACTION_MS_MAX, TRANSACTION_MS_PER_TOPIC * names.size());
    }

    public void addDefaults(Map<String, Object> producer, int usualBatchBytes) {
        if (!names.isEmpty()) {
            producer.putIfAbsent(
                    ProducerConfig.BATCH_SIZE_CONFIG, Math.min(usualBatchBytes, ALL_BATCHES_BYTES / names.size()));
            producer.putIfAbsent(ProducerConfig.METADATA_MAX_IDLE_CONFIG, Integer.MAX_VALUE);
        }
    }

    /**
     * Has a producer look up several topics in each request. By itself it asks for one at a time, and pauses between them.
     * A look-up that fails here is repeated by the topic's first record, which reports the error.
     */
    void lookUp(Producer<?, ?> producer) throws InterruptedException {
        List<Callable<Object>> lookUps = names.stream()
                .<Callable<Object>>map(topic -> () -> producer.partitionsFor(topic))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(FEW_MAX);
        try {
            threads.invokeAll(lookUps, LOOK_UP_TIMEOUT_S, TimeUnit.SECONDS);
        } finally {
            threads.shutdownNow();
        }
    }
}
