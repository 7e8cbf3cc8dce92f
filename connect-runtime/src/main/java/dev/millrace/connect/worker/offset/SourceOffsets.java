package dev.millrace.connect.worker.offset;

import dev.millrace.connect.task.source.ExactlyOnceDelivery;
import dev.millrace.connect.task.source.OffsetWriter;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.OffsetStore;
import dev.millrace.connect.worker.storage.StorageLog;
import dev.millrace.connect.worker.storage.StorageTopic;
import dev.millrace.connect.worker.storage.StorageTopics;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.TaskWithResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of one source connector. They are in the worker's topic, or in the connector's own (KIP-618). A partition that its own topic
 * lacks is looked up in the worker's, so that a connector can move to an own topic.
 */
public final class SourceOffsets
        implements OffsetStorageReader, OffsetWriter, ExactlyOnceDelivery.OffsetTopic, AutoCloseable {
    public static final String TOPIC = "offsets.storage.topic";

    private record Place(OffsetStore store, StorageLog log) {}

    private final String connector;
    private final Place shared;
    private final Place primary;
    private final List<AutoCloseable> held = new ArrayList<>();

    public SourceOffsets(WorkerConfig config, WorkerStorage storage, Clients clients, Clients.Owner owner) {
        this.connector = owner.task().connector();
        this.shared = new Place(storage.offsets(), storage.log());
        String named = Objects.requireNonNullElse(owner.config().get(TOPIC), "").trim();
        String topic = named.isEmpty() ? shared.store().topic() : named;
        // A transaction can't span two clusters.
        boolean followsRecords =
                !named.isEmpty() || config.exactlyOnceSource() == WorkerConfig.ExactlyOnceSource.ENABLED;
        boolean own = !topic.equals(shared.store().topic()) || (followsRecords && clients.writesElsewhere(owner));
        this.primary = own ? open(topic, config, clients, owner) : shared;
    }

    private Place open(String topic, WorkerConfig config, Clients clients, Clients.Owner owner) {
        try {
            Admin admin = clients.targetAdmin(owner);
            held.add(() -> admin.close(Duration.ZERO));
            StorageTopic model = config.offsetTopic();
            int partitions = new StorageTopics(admin).ensure(model.as(topic, model.partitions()));
            var store = new OffsetStore(topic, Duration.ofMillis(config.offsetFlushTimeoutMs()));
            var log = new StorageLog(
                    clients.offsetConsumer(owner), clients.offsetProducer(owner), admin, Map.of(topic, store));
            held.add(log);
            log.start(Map.of(topic, partitions));
            return new Place(store, log);
        } catch (RuntimeException e) {
            TaskWithResources.closeAll(held);
            throw e;
        }
    }

    /** Returns the places in rising precedence. */
    private List<Place> places() {
        return Stream.of(shared, primary).distinct().toList();
    }

    /** Returns all offsets by partition, however long the transaction of a killed task stays open before them. */
    public Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> awaitAll() {
        return allAfter(StorageLog::awaitReadToEnd);
    }

    /** Returns all offsets by partition, within {@link StorageLog#TIMEOUT}. */
    Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> all() {
        return allAfter((log, topic) -> Futures.get(log.readPastTransactions(topic), "read topic " + topic));
    }

    private Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> allAfter(
            BiConsumer<StorageLog, String> read) {
        Map<Map<String, @Nullable Object>, Map<String, @Nullable Object>> all = new LinkedHashMap<>();
        for (Place place : places()) {
            read.accept(place.log(), place.store().topic());
            all.putAll(place.store().of(connector));
        }
        return all;
    }

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        return offsets(List.of(partition)).get(partition);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> found =
                primary.store().reader(primary.log(), connector).offsets(partitions);
        if (!primary.equals(shared) && found.containsValue(null)) {
            shared.store().reader(shared.log(), connector).offsets(partitions).forEach(found::putIfAbsent);
        }
        return found;
    }

    @Override
    public void write(Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> changes) {
        changes.forEach(this::maybeRemoveFallback);
        primary.store().writer(primary.log(), connector).write(changes);
    }

    @Override
    public String name() {
        return primary.store().topic();
    }

    @Override
    public ProducerRecord<byte[], byte[]> record(@Nullable Map<String, ?> partition, @Nullable Map<String, ?> offset) {
        maybeRemoveFallback(partition, offset);
        return new ProducerRecord<>(
                name(),
                primary.store().key(connector, partition),
                primary.store().value(connector, offset));
    }

    /** A removed offset must not uncover an older one. */
    private void maybeRemoveFallback(@Nullable Map<String, ?> partition, @Nullable Map<String, ?> offset) {
        if (offset == null && !primary.equals(shared)) {
            Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> removal = new HashMap<>();
            removal.put(partition, null);
            shared.store().writer(shared.log(), connector).write(removal);
        }
    }

    @Override
    public void close() {
        TaskWithResources.closeAll(held);
    }
}
