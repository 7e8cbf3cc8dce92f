package dev.millrace.rows.consumer;

import dev.millrace.rows.ClientInternals;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.CompletedFetch;
import org.apache.kafka.clients.consumer.internals.ConsumerInterceptors;
import org.apache.kafka.clients.consumer.internals.ConsumerMetadata;
import org.apache.kafka.clients.consumer.internals.Deserializers;
import org.apache.kafka.clients.consumer.internals.Fetch;
import org.apache.kafka.clients.consumer.internals.FetchBuffer;
import org.apache.kafka.clients.consumer.internals.FetchCollector;
import org.apache.kafka.clients.consumer.internals.FetchConfig;
import org.apache.kafka.clients.consumer.internals.FetchMetricsManager;
import org.apache.kafka.clients.consumer.internals.Fetcher;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.AbstractIterator;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Has Kafka's consumer return {@link FetchedBlock}s. The consumer keeps its group, fetches, positions, pauses and errors. In
 * place of a block, its own code sees a single empty record at the block's last offset, and so moves past the whole block. The consumer's thread only.
 */
public final class BlockCollector extends FetchCollector<byte[], byte[]> implements AutoCloseable {

    private static final VarHandle QUEUE =
            ClientInternals.handle(FetchBuffer.class, "completedFetches", ConcurrentLinkedQueue.class);
    private static final VarHandle ANSWER =
            ClientInternals.handle(CompletedFetch.class, "partitionData", PartitionData.class);
    private static final VarHandle RECORDS_READ =
            ClientInternals.handle(CompletedFetch.class, "recordsRead", int.class);
    private static final VarHandle BYTES_READ = ClientInternals.handle(CompletedFetch.class, "bytesRead", int.class);

    private final FetchConfig config;
    private final BufferSupplier buffers = BufferSupplier.create();
    private final List<StandIns> unfinished = new ArrayList<>();
    private int pollRecordsMax;
    private int recordsMax;

    /** The last block of each partition in the last poll. */
    private final Map<TopicPartition, FetchedBlock> polled = new HashMap<>();

    /** The block of the last stand-in. */
    private @Nullable FetchedBlock block;

    private boolean isOfLargeFetch;

    @SuppressWarnings("unchecked") // Those of the consumer of bytes.
    private BlockCollector(FetchCollector<?, ?> own, FetchConfig config) {
        super(
                new LogContext(),
                part(own, "metadata", ConsumerMetadata.class),
                part(own, "subscriptions", SubscriptionState.class),
                withOneRecordPerPoll(config),
                part(own, "deserializers", Deserializers.class),
                part(own, "metricsManager", FetchMetricsManager.class),
                Time.SYSTEM);
        this.config = config;
        this.pollRecordsMax = config.maxPollRecords;
    }

    /** Changes a consumer before its first poll. Returns null for one with interceptors, or with another group protocol than the classic one. */
    public static @Nullable BlockCollector installIn(Consumer<byte[], byte[]> consumer) {
        Object classic = consumer instanceof KafkaConsumer
                ? ClientInternals.get(KafkaConsumer.class, consumer, "delegate", Object.class)
                : consumer;
        if (!(classic instanceof ClassicKafkaConsumer)
                || !ClientInternals.get(ClassicKafkaConsumer.class, classic, "interceptors", ConsumerInterceptors.class)
                        .isEmpty()) {
            return null;
        }
        Object fetcher = ClientInternals.get(ClassicKafkaConsumer.class, classic, "fetcher", Object.class);
        FetchCollector<?, ?> own = ClientInternals.get(Fetcher.class, fetcher, "fetchCollector", FetchCollector.class);
        var collector = new BlockCollector(own, part(own, "fetchConfig", FetchConfig.class));
        ClientInternals.set(Fetcher.class, fetcher, "fetchCollector", collector);
        return collector;
    }

    /** Overrides {@code max.poll.records}. */
    public void setPollRecordsMax(int records) {
        pollRecordsMax = records;
    }

    private static <T> T part(FetchCollector<?, ?> own, String name, Class<T> type) {
        return ClientInternals.get(FetchCollector.class, own, name, type);
    }

    private static FetchConfig withOneRecordPerPoll(FetchConfig own) {
        return new FetchConfig(
                own.minBytes,
                own.maxBytes,
                own.maxWaitMs,
                own.fetchSize,
                1,
                own.checkCrcs,
                own.clientRackId,
                own.isolationLevel);
    }

    /** Returns polled records as their block if they are one whole block of the last poll, and else unchanged. Kafka hides each list in a wrapper. */
    public List<ConsumerRecord<byte[], byte[]>> unwrap(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        FetchedBlock last = polled.get(partition);
        return last != null
                        && last.size() == records.size()
                        && last.offset(0) == records.get(0).offset()
                        && last.offset(last.size() - 1)
                                == records.get(last.size() - 1).offset()
                ? last
                : records;
    }

    @Override
    public Fetch<byte[], byte[]> collectFetch(FetchBuffer buffer) {
        Fetch<byte[], byte[]> all = Fetch.empty();
        polled.clear();
        boolean isErrorQueued = hasError(buffer);
        try {
            // The small fetches of many partitions share a poll. The blocks of a large one each get their own.
            while (all.numRecords() < pollRecordsMax) {
                recordsMax = pollRecordsMax - all.numRecords();
                Fetch<byte[], byte[]> next = collectBlock(buffer);
                if (next.isEmpty()) {
                    break;
                }
                if (block != null && !block.isEmpty()) {
                    polled.put(block.partition(), block);
                }
                all.add(next);
                if (isErrorQueued || (isOfLargeFetch && next.numRecords() > 0)) {
                    break;
                }
            }
        } catch (KafkaException e) {
            // The positions have passed the collected records. A damaged batch fails the next poll again.
            if (all.isEmpty()) {
                throw e;
            }
        }
        return all;
    }

    /** Kafka's collector forgets a broker's error when it throws it, so that must happen in a poll without records. */
    private static boolean hasError(FetchBuffer buffer) {
        for (Object fetched : (ConcurrentLinkedQueue<?>) QUEUE.get(buffer)) {
            if (((PartitionData) ANSWER.get((CompletedFetch) fetched)).errorCode() != 0) {
                return true;
            }
        }
        return false;
    }

    private Fetch<byte[], byte[]> collectBlock(FetchBuffer buffer) {
        block = null;
        Fetch<byte[], byte[]> fetch = super.collectFetch(buffer);
        unfinished.removeIf(StandIns::closeIfDone);
        FetchedBlock read = block;
        return read == null
                ? fetch
                : Fetch.forPartition(
                        read.partition(), read, true, fetch.nextOffsets().get(read.partition()));
    }

    @Override
    protected @Nullable CompletedFetch initialize(CompletedFetch fetched) {
        CompletedFetch valid = super.initialize(fetched);
        if (valid == null) {
            return null;
        }
        PartitionData answer = (PartitionData) ANSWER.get(valid);
        Iterable<? extends RecordBatch> batches =
                FetchResponse.recordsOrFail(answer).batches();
        if (StreamSupport.stream(batches.spliterator(), false).allMatch(DefaultRecordBatch.class::isInstance)) {
            boolean hasAborts =
                    config.isolationLevel == IsolationLevel.READ_COMMITTED && answer.abortedTransactions() != null;
            var reader = new BlockReader(
                    ClientInternals.get(CompletedFetch.class, valid, "partition", TopicPartition.class),
                    ClientInternals.get(CompletedFetch.class, valid, "nextFetchOffset", Long.class),
                    batches.iterator(),
                    new AbortedBatches(hasAborts ? answer.abortedTransactions() : List.of()),
                    config.checkCrcs,
                    buffers);
            var standIns = new StandIns(valid, reader);
            unfinished.add(standIns);
            ClientInternals.set(CompletedFetch.class, valid, "batches", standIns);
        }
        return valid;
    }

    @Override
    public void close() {
        unfinished.forEach(each -> each.reader.close());
        buffers.close();
    }

    /** Has a batch of one record for each block of a fetch. */
    private final class StandIns extends AbstractIterator<RecordBatch> {
        private final CompletedFetch fetch;
        private final BlockReader reader;

        StandIns(CompletedFetch fetch, BlockReader reader) {
            this.fetch = fetch;
            this.reader = reader;
        }

        @Override
        protected RecordBatch makeNext() {
            long before = reader.nextOffset();
            FetchedBlock read = reader.next(recordsMax);
            if (reader.nextOffset() == before) {
                return allDone();
            }
            block = read;
            isOfLargeFetch = (int) RECORDS_READ.get(fetch) >= pollRecordsMax || !reader.isAtEnd();
            // These feed the consumer's metrics, which also count the stand-in.
            RECORDS_READ.set(fetch, (int) RECORDS_READ.get(fetch) + read.size() - 1);
            BYTES_READ.set(fetch, (int) BYTES_READ.get(fetch) + reader.blockBytes());
            return MemoryRecords.withRecords(
                            reader.nextOffset() - 1,
                            Compression.NONE,
                            reader.leaderEpoch(),
                            new SimpleRecord(new byte[0]))
                    .batches()
                    .iterator()
                    .next();
        }

        /** The consumer asks for a partition's next records once its fetch is drained. A seek or a rebalance may drain it amid a batch. */
        boolean closeIfDone() {
            if (reader.isAtEnd()) {
                ClientInternals.call(fetch, "drain");
            }
            if (fetch.isConsumed()) {
                reader.close();
            }
            return fetch.isConsumed();
        }
    }
}
