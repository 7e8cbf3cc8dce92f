package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.cluster.Cluster;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.BulkWriter;
import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.Indexes;
import dev.millrace.connector.elasticsearch.sink.Refusals;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker;
import dev.millrace.connector.elasticsearch.sink.document.DocumentException;
import dev.millrace.connector.elasticsearch.task.Warnings;
import dev.millrace.connector.support.Contact;
import dev.millrace.rows.connect.ValueText;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.elasticsearch.client.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as documents. {@link #put} returns before they are written; {@link #preCommit} returns the offsets of written
 * records only. After a crash some records are delivered again, which changes nothing in the index.
 */
public final class ElasticsearchSinkTask extends SinkTask {

    /** Less than the time that workers give a task to stop. */
    private static final long CLOSE_MS = 3_000;

    /** The state between start and stop. */
    private record Running(
            Rest rest,
            ChangeMaker maker,
            Refusals malformed,
            Refusals invalid,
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
        RestClient client = Cluster.restClient(config.connection());
        Rest rest = new Rest(client);
        Refusals refusals = new Refusals(context.errantRecordReporter(), config.malformed());
        Warnings warnings = new Warnings();
        running = new Running(
                rest,
                new ChangeMaker(config.documentRules()),
                refusals,
                new Refusals(context.errantRecordReporter(), config.invalid()),
                new BulkWriter(
                        Cluster.typed(client),
                        new Indexes(rest, config, warnings),
                        config,
                        refusals,
                        Contact.shownIn(() -> context.pluginMetrics())),
                new DeliveredOffsets(config, refusals, warnings));
    }

    /** @throws ConnectException in one line, when a record of this or an earlier call has failed the task */
    @Override
    public void put(Collection<SinkRecord> records) {
        Running task = running();
        task.writer().throwIfFailed();
        for (SinkRecord record : records) {
            Change change = change(task, record);
            if (change != null) {
                task.writer().add(task.offsets().add(change));
            }
        }
        task.offsets().judgeConflicts(task.writer().unhinderedMs());
    }

    private static @Nullable Change change(Running task, SinkRecord record) {
        try {
            return task.maker().make(record);
        } catch (DocumentException e) {
            boolean isMalformed = record.value() != null && !ValueText.isNested(record.value());
            (isMalformed ? task.malformed() : task.invalid()).refuse(record, e.reason());
            return null;
        }
    }

    /** Marks the end of a finite run's input. Workers have no other reason to call it, since {@link #preCommit} does not. */
    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Running task = running();
        task.offsets().end();
        awaitWritten(task);
        task.writer().throwIfFailed();
        task.offsets().judgeConflicts(task.writer().unhinderedMs());
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Running task = running();
        task.writer().throwIfFailed();
        task.offsets().judgeConflicts(task.writer().unhinderedMs());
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
        awaitWritten(task);
        task.writer().close();
        task.rest().closeOrWarn();
    }

    private static void awaitWritten(Running task) {
        try {
            task.writer().awaitWritten(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Running running() {
        return Objects.requireNonNull(running, "the task is not started");
    }
}
