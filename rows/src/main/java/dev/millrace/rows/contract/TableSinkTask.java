package dev.millrace.rows.contract;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;

/** Runs a {@link TableWriter} on any worker of Connect. */
public abstract class TableSinkTask extends SinkTask {

    private @Nullable TableWriter writer;

    /** @throws org.apache.kafka.common.KafkaException when the target can't be used with these settings */
    protected abstract TableWriter openWriter(Map<String, String> settings);

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public final void start(Map<String, String> settings) {
        writer = openWriter(settings);
    }

    @Override
    public final void open(Collection<TopicPartition> assigned) {
        writer().prepare(assigned).forEach(context::offset);
    }

    @Override
    public final void put(Collection<SinkRecord> records) {
        writer().write(records);
    }

    @Override
    public final Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        return writer().commit(delivered);
    }

    /** Millrace's worker calls this at the end of a finite input. Kafka's never does, since {@link #preCommit} is overridden. */
    @Override
    public final void flush(Map<TopicPartition, OffsetAndMetadata> delivered) {
        writer().finish();
    }

    @Override
    public final void close(Collection<TopicPartition> revoked) {
        if (writer != null) {
            writer.release(revoked);
        }
    }

    @Override
    public final void stop() {
        try (TableWriter stopped = writer) {
            writer = null;
        }
    }

    private TableWriter writer() {
        return Objects.requireNonNull(writer, "the task is not running");
    }
}
