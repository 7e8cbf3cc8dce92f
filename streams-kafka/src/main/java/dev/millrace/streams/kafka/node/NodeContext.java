package dev.millrace.streams.kafka.node;

import dev.millrace.streams.kafka.metrics.TaskActivity;
import dev.millrace.streams.operator.Punctuations;
import dev.millrace.streams.operator.Punctuations.Schedule;
import dev.millrace.streams.process.TaskSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.internals.DefaultErrorHandlerContext;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.To;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.AbstractProcessorContext;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.processor.internals.RecordCollector;
import org.apache.kafka.streams.processor.internals.StateManager;
import org.apache.kafka.streams.processor.internals.ToInternal;
import org.apache.kafka.streams.processor.internals.TopicPartitionMetadata;
import org.apache.kafka.streams.processor.internals.metrics.TaskMetrics;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.state.internals.ThreadCache;
import org.jspecify.annotations.Nullable;

/** The context that the processors and stores of one task see. */
public final class NodeContext extends AbstractProcessorContext<Object, Object> implements RecordCollector.Supplier {

    final Punctuations onStreamTime = new Punctuations();
    final Punctuations onWallClock = new Punctuations();
    final Sensor dropped;
    final Sensor lateness;
    final NodeOutput output;
    final TaskActivity activity;
    long streamTimeMs = ConsumerRecord.NO_TIMESTAMP;
    boolean commitRequested;

    private final TaskStores stores;
    private final ProcessingExceptionHandler punctuationHandler;

    NodeContext(
            TaskId id,
            NodeEnvironment environment,
            TaskSetup setup,
            TaskStores stores,
            ProcessingExceptionHandler punctuationHandler) {
        super(id, environment.topology().config(), environment.metrics(), environment.cache());
        this.stores = stores;
        this.activity = stores.activity;
        this.punctuationHandler = punctuationHandler;
        this.dropped = TaskMetrics.droppedRecordsSensor(Thread.currentThread().getName(), id.toString(), metrics());
        dropped.add(new DropListener(this, setup.counters().dropped));
        this.lateness = TaskMetrics.recordLatenessSensor(Thread.currentThread().getName(), id.toString(), metrics());
        this.output =
                new NodeOutput(this, setup.collector(), environment.topology().config());
        continueFrom(setup);
    }

    /** Takes the stream time and the processors' metadata from the committed offsets. */
    void continueFrom(TaskSetup setup) {
        for (OffsetAndMetadata offset : setup.committed().values()) {
            if (offset != null) {
                TopicPartitionMetadata committed = TopicPartitionMetadata.decode(offset.metadata());
                streamTimeMs = Math.max(streamTimeMs, committed.partitionTime());
                processorMetadata().update(committed.processorMetadata());
            }
        }
    }

    /** Makes a node current for work that no record has caused. */
    void enter(ProcessorNode<?, ?, ?, ?> node, long timestampMs) {
        currentNode = node;
        recordContext = new ProcessorRecordContext(timestampMs, -1, -1, null, new RecordHeaders());
    }

    /** Describes the current record for a user's exception handler. */
    ErrorHandlerContext errorContext(@Nullable String node) {
        ProcessorRecordContext record = recordContext;
        return new DefaultErrorHandlerContext(
                this,
                topic(),
                partition(),
                offset(),
                headers(),
                node,
                taskId(),
                timestamp(),
                record == null ? null : record.sourceRawKey(),
                record == null ? null : record.sourceRawValue());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public <K, V> void forward(Record<K, V> record, @Nullable String childName) {
        ProcessorNode<?, ?, ?, ?> parent = requireNode();
        ProcessorRecordContext outer = recordContext;
        if (outer != null && (outer.timestamp() != record.timestamp() || outer.headers() != record.headers())) {
            recordContext = new ProcessorRecordContext(
                    record.timestamp(),
                    outer.offset(),
                    outer.partition(),
                    outer.topic(),
                    record.headers(),
                    outer.sourceRawKey(),
                    outer.sourceRawValue());
        }
        try {
            List<? extends ProcessorNode<?, ?, ?, ?>> children = parent.children();
            boolean found = childName == null;
            for (int i = 0; i < children.size(); i++) {
                @SuppressWarnings("unchecked")
                var child = (ProcessorNode<K, V, ?, ?>) children.get(i);
                if (childName == null || child.name().equals(childName)) {
                    found = true;
                    currentNode = child;
                    child.process(record);
                    if (child.isTerminalNode()) {
                        activity.latencies(child.name()).add(currentSystemTimeMs() - record.timestamp());
                    }
                }
            }
            if (!found) {
                throw new StreamsException("Processor " + parent.name() + " has no child named " + childName
                        + ": connect it, or correct the name.");
            }
        } finally {
            recordContext = outer;
            currentNode = parent;
        }
    }

    @Override
    public <K, V> void forward(Record<K, V> record) {
        forward(record, (String) null);
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record) {
        forward(record, (String) null);
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record, @Nullable String childName) {
        forward(new Record<>(record.key(), record.value(), record.timestamp(), record.headers()), childName);
    }

    @Override
    public <K, V> void forward(K key, V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        var target = new ToInternal(to);
        forward(
                new Record<>(key, value, target.hasTimestamp() ? target.timestamp() : timestamp(), headers()),
                target.child());
    }

    private ProcessorNode<?, ?, ?, ?> requireNode() {
        if (currentNode == null) {
            throw new StreamsException(
                    "A processor uses its context outside its own task: let each call of the supplier's get() return a new processor.");
        }
        return currentNode;
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <S extends StateStore> S getStateStore(String name) {
        return (S) stores.forNode(requireNode(), name);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        LongConsumer action = action(callback);
        return add(
                type,
                type == PunctuationType.STREAM_TIME
                        ? Schedule.onStreamTime(interval, action)
                        : Schedule.onWallClock(interval, currentSystemTimeMs(), action));
    }

    @Override
    public Cancellable schedule(Instant start, Duration interval, PunctuationType type, Punctuator callback) {
        long nowMs = type == PunctuationType.STREAM_TIME ? streamTimeMs : currentSystemTimeMs();
        return add(type, Schedule.from(start, interval, nowMs, action(callback)));
    }

    private Cancellable add(PunctuationType type, Schedule schedule) {
        (type == PunctuationType.STREAM_TIME ? onStreamTime : onWallClock).add(schedule);
        return schedule::cancel;
    }

    private LongConsumer action(Punctuator callback) {
        return new NodePunctuation(this, requireNode(), callback, punctuationHandler);
    }

    @Override
    public void logChange(
            String store, Bytes key, byte @Nullable [] value, long timestampMs, Headers headers, Position position) {
        output.sendBytes(changelogFor(store), taskId().partition(), key.get(), value, timestampMs, headers);
    }

    @Override
    public void commit() {
        commitRequested = true;
    }

    @Override
    public long currentStreamTimeMs() {
        return streamTimeMs;
    }

    @Override
    public RecordCollector recordCollector() {
        return output;
    }

    @Override
    protected StateManager stateManager() {
        return stores;
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"}) // The entries' type is not public.
    public void registerCacheFlushListener(String namespace, ThreadCache.DirtyEntryFlushListener listener) {
        // A store flushes its cache when it closes. Those updates are uncommitted, and the processors are closed by
        // then.
        cache.addDirtyEntryFlushListener(namespace, new ThreadCache.DirtyEntryFlushListener() {
            @Override
            public void apply(List entries) {
                if (!output.isClosed()) {
                    listener.apply(entries);
                }
            }
        });
    }

    @Override
    public void transitionToActive(
            org.apache.kafka.streams.processor.internals.StreamTask task,
            RecordCollector collector,
            ThreadCache newCache) {
        throw new UnsupportedOperationException("Only the runtime of Kafka Streams recycles tasks.");
    }

    @Override
    public void transitionToStandby(ThreadCache newCache) {
        throw new UnsupportedOperationException("Only the runtime of Kafka Streams recycles tasks.");
    }
}
