package dev.millrace.connect.worker.deadletter;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.task.Converters;
import dev.millrace.connect.task.RecordStages;
import dev.millrace.connect.task.ReplayRecords;
import dev.millrace.connect.task.SourceDeadLetters;
import dev.millrace.connect.task.Transformations;
import dev.millrace.connect.worker.ConfiguredPlugins;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;

/** Replays the letters of a source through its current transformations and converters. The connector takes no part. */
final class SourceReplay implements ReplayTarget {

    private final String replayTopic;
    private final SourceDeadLetters queue;
    private final ClassLoader loader;
    private final Converters converters;
    private final Transformations<SourceRecord> transformations;

    SourceReplay(ConfiguredPlugins plugins, ConnectorQueue connector, SourceDeadLetters queue) {
        Map<String, String> config = connector.owner().config();
        this.replayTopic = connector.replayTopic();
        this.queue = queue;
        this.loader = plugins.connector(config).loader();
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            this.converters = plugins.converters(config);
            this.transformations = plugins.transformations(config);
        }
    }

    @Override
    public List<ProducerRecord<byte[], byte[]>> records(ConnectorQueue.Letter letter) {
        ProducerRecord<byte[], byte[]> receipt = ReplayRecords.receipt(replayTopic, letter.key());
        ProducerRecord<byte[], byte[]> converted;
        try (ContextClassLoader ignored = ContextClassLoader.use(loader)) {
            SourceRecord transformed = transformations.apply(queue.letters().read(letter.record()));
            if (transformed == null) {
                return List.of(receipt);
            }
            converted = converters.toBroker(transformed);
        } catch (RuntimeException e) {
            throw new DataException(RecordStages.reason(e), e);
        }
        ApiException refusal = queue.check().refusal(converted);
        if (refusal != null) {
            throw new DataException(refusal.getMessage(), refusal);
        }
        return List.of(converted, receipt);
    }

    @Override
    public void close() {
        transformations.close();
    }
}
