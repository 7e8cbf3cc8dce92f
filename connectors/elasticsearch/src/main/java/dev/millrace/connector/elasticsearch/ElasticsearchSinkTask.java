package dev.millrace.connector.elasticsearch;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import dev.millrace.connector.elasticsearch.cluster.Cluster;
import dev.millrace.connector.elasticsearch.sink.BulkWriter;
import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets;
import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets.Delivery;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.Refusals;
import dev.millrace.connector.elasticsearch.sink.document.Document;
import dev.millrace.connector.elasticsearch.sink.document.DocumentException;
import dev.millrace.connector.elasticsearch.sink.document.DocumentMaker;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records as documents. {@link #put} returns before they are written; {@link #preCommit} returns the offsets of written
 * records only. After a crash some records are delivered again, which changes nothing in the index.
 */
public final class ElasticsearchSinkTask extends SinkTask {

    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchSinkTask.class);

    /** Less than the time that workers give a task to stop. */
    private static final long CLOSE_MS = 3_000;

    /** The state between start and stop. */
    private record Running(
            ElasticsearchClient client,
            DocumentMaker maker,
            Refusals refusals,
            BulkWriter writer,
            DeliveredOffsets offsets) {}

    private @Nullable Running running;

    @Override
    public String version() {
        return ElasticsearchSinkConnector.VERSION;
    }

    /** Starts the senders. The cluster may be unavailable: requests are repeated until it answers. */
    @Override
    public void start(Map<String, String> settings) {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(settings);
        ElasticsearchClient client = Cluster.connect(config.connection());
        Refusals refusals = new Refusals(context.errantRecordReporter(), config.malformed());
        running = new Running(
                client,
                new DocumentMaker(config.documentRules()),
                refusals,
                new BulkWriter(client, config, refusals),
                new DeliveredOffsets());
    }

    /** @throws ConnectException in one line, when a record of this or an earlier call has failed the task */
    @Override
    public void put(Collection<SinkRecord> records) {
        Running task = running();
        task.writer().throwIfFailed();
        for (SinkRecord record : records) {
            Document document = document(task, record);
            if (document != null) {
                Delivery delivery = task.offsets()
                        .add(
                                new TopicPartition(record.originalTopic(), record.originalKafkaPartition()),
                                record.originalKafkaOffset());
                task.writer().add(document, delivery);
            }
        }
    }

    private static @Nullable Document document(Running task, SinkRecord record) {
        try {
            return task.maker().make(record);
        } catch (DocumentException e) {
            task.refusals().refuse(record, e.reason());
            return null;
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Running task = running();
        task.writer().throwIfFailed();
        return task.offsets().committable(delivered);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        Running task = running;
        if (task != null) {
            task.offsets().remove(partitions);
        }
    }

    @Override
    public void stop() {
        Running task = running;
        running = null;
        if (task == null) {
            return;
        }
        try {
            task.writer().awaitWritten(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        task.writer().close();
        try {
            task.client()._transport().close();
        } catch (IOException e) {
            LOG.warn("Client not closed: error={}", e.toString());
        }
    }

    private Running running() {
        return Objects.requireNonNull(running, "the task is not started");
    }
}
