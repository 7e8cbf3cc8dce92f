package dev.millrace.connect.worker.storage;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.utils.KafkaThread;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the storage topics and reads them from their beginning on one thread. One consumer and one producer serve all
 * topics, so that a worker without connectors costs little.
 */
public final class StorageLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StorageLog.class);

    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration AFTER_ERROR = Duration.ofSeconds(1);
    private static final Duration BETWEEN_BUNCHES = Duration.ofMillis(50);
    private static final Duration CLOSE = Duration.ofSeconds(5);

    /** For one write, or for reading to the end once. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Consumer<byte[], byte[]> consumer;
    private final Producer<byte[], byte[]> producer;
    private final @Nullable Admin admin;
    private final Map<String, Reader> readers;
    private final Map<String, List<TopicPartition>> partitions = new HashMap<>();
    private final Queue<ReadToEnd> requests = new ConcurrentLinkedQueue<>();
    private final List<ReadToEnd> underWay = new ArrayList<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable String error;

    /** Receives the records of a topic on the log's thread, in the order of each partition. */
    public interface Reader {
        void read(ConsumerRecord<byte[], byte[]> record);

        /** Returns whether it learns of all its topic's records without this log. A stream of them is then fetched in bunches. */
        default boolean isAhead() {
            return false;
        }
    }

    private static final class ReadToEnd {
        private final String topic;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        /** The offsets that are not reached yet. Empty at first if the consumer has to look them up. */
        private Map<TopicPartition, Long> ends;

        private ReadToEnd(String topic, Map<TopicPartition, Long> ends) {
            this.ends = new HashMap<>(ends);
            this.topic = topic;
        }
    }

    /**
     * Creates a log.
     *
     * @param admin looks up the ends of topics; the consumer would wait for its fetch, and can't see past open transactions
     * @param readers by topic; the log owns the clients and closes them
     */
    public StorageLog(
            Consumer<byte[], byte[]> consumer,
            Producer<byte[], byte[]> producer,
            @Nullable Admin admin,
            Map<String, Reader> readers) {
        this.admin = admin;
        this.consumer = consumer;
        this.producer = producer;
        this.readers = Map.copyOf(readers);
        // An Error may lose polled records, so it ends this thread. It is then noticed like the end of a client's
        // thread.
        this.thread = KafkaThread.daemon("connect-storage", this::run);
    }

    /**
     * Reads all topics to their ends, then starts the thread that continues.
     *
     * @param partitionCounts by topic
     * @throws ConnectException when that takes longer than {@link #TIMEOUT}
     */
    public void start(Map<String, Integer> partitionCounts) {
        List<TopicPartition> all = new ArrayList<>();
        partitionCounts.forEach((topic, count) -> {
            List<TopicPartition> ofTopic = new ArrayList<>();
            for (int partition = 0; partition < count; partition++) {
                ofTopic.add(new TopicPartition(topic, partition));
            }
            partitions.put(topic, ofTopic);
            all.addAll(ofTopic);
        });
        consumer.assign(all);
        consumer.seekToBeginning(all);
        List<CompletableFuture<Void>> caughtUp = partitionCounts.keySet().stream()
                .map(topic -> readTo(topic, Map.of()))
                .toList();
        thread.start();
        caughtUp.forEach(future -> Futures.get(future, "read the storage topics " + partitionCounts.keySet()));
    }

    /** Completes when the topic is read up to its present end, or to its first open transaction. */
    public CompletableFuture<Void> readToEnd(String topic) {
        return readToEnd(topic, IsolationLevel.READ_COMMITTED);
    }

    /** Also waits for open transactions. That of one task hides the later commits of all others in its partition. */
    public CompletableFuture<Void> readPastTransactions(String topic) {
        return readToEnd(topic, IsolationLevel.READ_UNCOMMITTED);
    }

    private CompletableFuture<Void> readToEnd(String topic, IsolationLevel isolation) {
        if (admin == null || closing.getCount() == 0) {
            return readTo(topic, Map.of());
        }
        return new ClusterAdmin(admin, TIMEOUT)
                .offsets(partitionsOf(topic), OffsetSpec.latest(), isolation)
                .toCompletionStage()
                .thenCompose(ends -> readTo(topic, ends))
                .toCompletableFuture();
    }

    /** Waits until written records have been read. For a topic that this log does not read, waits until others can. */
    void readBack(List<RecordMetadata> written) {
        Map<TopicPartition, Long> ends = written.stream()
                .collect(Collectors.toMap(
                        record -> new TopicPartition(record.topic(), record.partition()),
                        record -> record.offset() + 1,
                        Math::max));
        ends.forEach((partition, end) -> {
            if (readers.containsKey(partition.topic())) {
                Futures.get(readTo(partition.topic(), Map.of(partition, end)), "read topic " + partition.topic());
            } else if (admin != null) {
                new ClusterAdmin(admin, TIMEOUT).awaitStable(partition, end);
            }
        });
    }

    private CompletableFuture<Void> readTo(String topic, Map<TopicPartition, Long> ends) {
        ReadToEnd request = new ReadToEnd(topic, ends);
        requests.add(request);
        consumer.wakeup();
        LockSupport.unpark(thread);
        if (closing.getCount() == 0) {
            request.done.completeExceptionally(new ConnectException("The worker is stopping"));
        }
        return request.done;
    }

    /** Reads to the end like {@link #readToEnd} and waits for it. */
    public void readToEndNow(String topic) {
        Futures.get(readToEnd(topic), "read topic " + topic);
    }

    /** Reads to the end and waits without a limit: a task without its offsets would start from the beginning or fail. */
    public void awaitReadToEnd(String topic) {
        while (true) {
            try {
                readPastTransactions(topic).get();
                return;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RetriableException)) {
                    throw new ConnectException("Could not read topic " + topic + ": " + e.getMessage(), e);
                }
                LOG.warn("A storage topic can't be read, will try again: topic={} error={}", topic, e.getMessage());
                LockSupport.parkNanos(AFTER_ERROR.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConnectException("Interrupted while topic " + topic + " was read", e);
            }
        }
    }

    /** Completes when the record is acknowledged. */
    public CompletableFuture<RecordMetadata> append(String topic, byte[] key, byte @Nullable [] value) {
        CompletableFuture<RecordMetadata> appended = new CompletableFuture<>();
        try {
            producer.send(new ProducerRecord<>(topic, key, value), (metadata, failure) -> {
                if (failure == null) {
                    appended.complete(metadata);
                } else {
                    appended.completeExceptionally(failure);
                }
            });
        } catch (KafkaException | IllegalStateException e) { // The latter when the producer is closed.
            appended.completeExceptionally(e);
        }
        return appended;
    }

    /** Returns the current error of reading, or null. */
    public @Nullable String error() {
        return error;
    }

    private void run() {
        while (closing.getCount() > 0) {
            try {
                beginReadsToEnd();
                endReadsToEnd();
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    hand(record);
                }
                error = null;
                endReadsToEnd();
                if (underWay.isEmpty()
                        && requests.isEmpty()
                        && records.partitions().stream().anyMatch(this::isReaderAhead)) {
                    LockSupport.parkNanos(BETWEEN_BUNCHES.toNanos());
                }
            } catch (WakeupException e) {
                LOG.trace("Woken to look at requests");
            } catch (TopicAuthorizationException e) {
                onRefusal(e);
                waitAfterError();
            } catch (KafkaException e) {
                LOG.error("Storage topics cannot be read, will try again: {}", e.getMessage(), e);
                error = e.getMessage();
                waitAfterError();
            }
        }
        ConnectException stopping = new ConnectException("The worker is stopping");
        requests.forEach(request -> request.done.completeExceptionally(stopping));
        underWay.forEach(request -> request.done.completeExceptionally(stopping));
        // The consumer has nothing to commit, and would wait for the end of its last fetch.
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }

    private boolean isReaderAhead(TopicPartition partition) {
        Reader reader = readers.get(partition.topic());
        return reader != null && reader.isAhead();
    }

    /** Fails the waiting reads, which would time out without a reason. */
    private void onRefusal(TopicAuthorizationException refusal) {
        List<Right> rights = refusal.unauthorizedTopics().stream()
                .sorted()
                .map(topic -> Right.onTopic(AclOperation.READ, topic))
                .toList();
        ConnectException explained = MissingAclException.of(refusal, any -> Login.WORKER.needs(rights))
                .orElseThrow();
        if (!Objects.equals(explained.getMessage(), error)) {
            LOG.error("Storage topics cannot be read, will try again: {}", explained.getMessage());
        }
        error = explained.getMessage();
        underWay.forEach(read -> read.done.completeExceptionally(explained));
        underWay.clear();
    }

    private void hand(ConsumerRecord<byte[], byte[]> record) {
        Reader reader = readers.get(record.topic());
        if (reader == null || record.key() == null) {
            return;
        }
        try {
            reader.read(record);
        } catch (RuntimeException e) {
            LOG.error(
                    "Skipped a storage record: topic={} partition={} offset={}",
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    e);
        }
    }

    private void beginReadsToEnd() {
        List<ReadToEnd> begun = new ArrayList<>();
        ReadToEnd next;
        while ((next = requests.poll()) != null) {
            (next.ends.isEmpty() ? begun : underWay).add(next);
        }
        if (begun.isEmpty()) {
            return;
        }
        Collection<TopicPartition> asked = begun.stream()
                .flatMap(read -> partitionsOf(read.topic).stream())
                .distinct()
                .toList();
        try {
            Map<TopicPartition, Long> ends = consumer.endOffsets(asked);
            for (ReadToEnd read : begun) {
                read.ends = new HashMap<>(ends);
                read.ends.keySet().retainAll(partitionsOf(read.topic));
            }
            underWay.addAll(begun);
        } catch (WakeupException | RetriableException e) {
            // A request has arrived, or the broker is unavailable. Polling now would delay all requests, so start
            // again.
            requests.addAll(begun);
            throw e;
        } catch (KafkaException e) {
            begun.forEach(read -> read.done.completeExceptionally(e));
        }
    }

    private List<TopicPartition> partitionsOf(String topic) {
        return partitions.getOrDefault(topic, List.of());
    }

    private void endReadsToEnd() {
        for (Iterator<ReadToEnd> reads = underWay.iterator(); reads.hasNext(); ) {
            ReadToEnd read = reads.next();
            read.ends
                    .entrySet()
                    .removeIf(end -> end.getValue() == 0 || consumer.position(end.getKey()) >= end.getValue());
            if (read.ends.isEmpty()) {
                reads.remove();
                read.done.complete(null);
            }
        }
    }

    private void waitAfterError() {
        try {
            closing.await(AFTER_ERROR.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            closing.countDown();
        }
    }

    @Override
    public void close() {
        closing.countDown();
        consumer.wakeup();
        try {
            thread.join(CLOSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.close(CLOSE);
    }
}
