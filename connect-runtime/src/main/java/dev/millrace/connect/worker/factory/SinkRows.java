package dev.millrace.connect.worker.factory;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.Outages;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the row that a sink writes for a record, with converters and transformations of its own. One thread only. */
public final class SinkRows implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SinkRows.class);

    private final ClassLoader loader;
    private final Converters converters;
    private final Transformations<SinkRecord> transformations;
    private final RecordIdentity identity;

    public SinkRows(ConfiguredPlugins plugins, Map<String, String> config) {
        Plugin connector = plugins.connector(config);
        this.loader = connector.loader();
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            this.converters = plugins.converters(config);
            this.identity = RecordIdentity.of(connector, config);
            this.transformations = plugins.transformations(config);
        }
    }

    public RecordIdentity.Basis basis() {
        return identity.basis();
    }

    /**
     * Returns the row's digest; null for a record that the sink only adds or drops, or whose key it can't find.
     *
     * @throws ConnectException when that is unknown for now, as without the schema registry
     */
    public @Nullable UUID of(ConsumerRecord<byte[], byte[]> record) {
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            SinkRecord transformed = transformations.apply(converters.fromBroker(record));
            Object row = transformed == null ? null : identity.of(transformed);
            return row == null ? null : RecordIdentity.digest(record.topic(), row);
        } catch (RuntimeException e) {
            if (Outages.isTemporary(e)) {
                throw new ConnectException(RecordStages.reason(e), e);
            }
            LOG.debug(
                    "A record is not converted: topic={} offset={} error={}",
                    record.topic(),
                    record.offset(),
                    e.getClass().getName());
            return record.key() == null || record.value() == null ? null : of(withoutValue(record));
        }
    }

    /** The key of a record with a broken value still names its row. */
    private static ConsumerRecord<byte[], byte[]> withoutValue(ConsumerRecord<byte[], byte[]> record) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                ConsumerRecord.NULL_SIZE,
                record.key(),
                null,
                record.headers(),
                record.leaderEpoch());
    }

    @Override
    public void close() {
        identity.close();
        transformations.close();
    }
}
