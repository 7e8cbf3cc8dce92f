package dev.millrace.connect.worker.verify;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.VerifiableSink;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** A sink's target with converters and transformations of its own, beside the sink's tasks. One thread. */
public final class OpenSink implements AutoCloseable {

    private final VerifiableSink connector;
    private final Map<String, String> settings;
    private final SinkTarget target;
    private final ClassLoader loader;
    private final Converters converters;
    private final Transformations<SinkRecord> transformations;
    private final Map<String, Object> consumerSettings;
    private final boolean keepsSchemas;

    private OpenSink(
            RunningWorker worker, String name, Map<String, String> config, Plugin plugin, VerifiableSink connector) {
        ConfiguredPlugins plugins = worker.plugins();
        this.loader = plugin.loader();
        this.consumerSettings = worker.clients().sinkConsumerSettings(plugins.owner(new TaskId(name, 0), config));
        this.keepsSchemas = plugins.keepsSchemas(true, config) && plugins.keepsSchemas(false, config);
        this.converters = plugins.converters(config);
        this.transformations = plugins.transformations(config);
        this.connector = connector;
        this.settings = FormerSettings.renamed(plugin, config);
        this.target = connector.openTarget(settings);
    }

    /** Opens a sink by its stored config; empty if its plugin can't read its target. */
    public static Optional<OpenSink> of(RunningWorker worker, String name, Map<String, String> stored) {
        Plugin plugin = worker.plugins().connector(stored);
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            return plugin.newInstance(Connector.class) instanceof VerifiableSink connector
                    ? Optional.of(new OpenSink(worker, name, worker.secrets().resolve(stored), plugin, connector))
                    : Optional.empty();
        }
    }

    /** See {@link VerifiableSink#writeFreshness}. */
    public static void writeFreshness(RunningWorker worker, Map<String, String> stored, Map<String, Long> asOfMs) {
        Plugin plugin = worker.plugins().connector(stored);
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            if (plugin.newInstance(Connector.class) instanceof VerifiableSink connector) {

                connector.writeFreshness(
                        FormerSettings.renamed(plugin, worker.secrets().resolve(stored)),
                        asOfMs,
                        worker.storage().plan().image().connectors().keySet());
            }
        }
    }

    /** Returns the target, for use within {@link #enter}. */
    public SinkTarget target() {
        return target;
    }

    /** Gives the thread the plugin's class loader, until the result is closed. */
    public ContextClassLoader enter() {
        return ContextClassLoader.use(loader);
    }

    /** Returns a reader with the sink's brokers and rights, without its group. */
    public BoundedReader newReader() {
        return BoundedReader.of(consumerSettings);
    }

    /** Returns a topic's record as the sink's task gets it; null if a transformation drops it. */
    public @Nullable SinkRecord delivered(ConsumerRecord<byte[], byte[]> record) {
        SinkRecord converted = converters.fromBroker(record);
        SinkRecord transformed = transformations.apply(converted);
        if (transformed == null) {
            return null;
        }
        MirrorRecords.transformDeletedRow(converted, transformed, transformations::apply);
        return MirrorRecords.forSink(record, transformed);
    }

    /** Returns the same for a row of a source. Converters that keep its schemas are left out, so that their faults show too. */
    public @Nullable SinkRecord delivered(SourceRecord row, OpenSource source) {
        return delivered(row, source, 0);
    }

    /** Returns whether the row in the target depends on the record's partition, offset or timestamp. */
    public boolean needsTopic(SourceRecord row, OpenSource source) {
        return target.needsTopics()
                || !Arrays.deepEquals(content(delivered(row, source, 0)), content(delivered(row, source, 1)));
    }

    private static @Nullable Object[] content(@Nullable SinkRecord record) {
        return record == null ? new Object[0] : new @Nullable Object[] {record.topic(), record.key(), record.value()};
    }

    private @Nullable SinkRecord delivered(SourceRecord row, OpenSource source, int place) {
        long timestamp = place * 9_876_543_210_987L; // Differs from 0 in each field of a date and time.
        var record = new SinkRecord(
                row.topic(),
                place,
                row.keySchema(),
                row.key(),
                row.valueSchema(),
                row.value(),
                place,
                timestamp,
                TimestampType.CREATE_TIME,
                row.headers().duplicate());
        if (!keepsSchemas || !source.keepsSchemas()) {
            record = converters.fromBroker(source.converters().asConsumed(record));
        }
        return transformations.apply(record);
    }

    /** See {@link VerifiableSink#endTopics}. */
    public List<String> endTopics(List<String> topics) {
        try (BoundedReader reader = newReader();
                ContextClassLoader ignored = enter()) {
            return connector.endTopics(
                    settings,
                    wantsMore -> topics.forEach(topic -> {
                        reader.read(topic, record -> offer(record, wantsMore));
                        offer(
                                new ConsumerRecord<>(topic, 0, 0, null, null),
                                wantsMore); // Retention may have left no record.
                    }));
        }
    }

    private boolean offer(ConsumerRecord<byte[], byte[]> record, Predicate<SinkRecord> wantsMore) {
        try {
            SinkRecord delivered = delivered(record);
            return delivered == null || wantsMore.test(delivered);
        } catch (DataException e) {
            return true; // A bad record has not reached the target.
        }
    }

    @Override
    public void close() {
        try (ContextClassLoader ignored = enter();
                transformations) {
            target.close();
        }
    }
}
