package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.sink.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.Sink;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;

/** Passes the worker's calls to a {@link Sink}. The name of this class is in stored task configs. */
public final class JdbcSinkTask extends SinkTask {

    private final Sink.Host host;
    private @Nullable Sink sink;

    public JdbcSinkTask() {
        this(Sink.Host.JVM);
    }

    JdbcSinkTask(Sink.Host host) {
        this.host = host;
    }

    @Override
    public String version() {
        return JdbcSinkConnector.VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
        sink = Sink.start(new JdbcSinkConfig(settings), context, host);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        running().open(partitions);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        if (sink != null) {
            sink.close(partitions);
        }
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        running().put(records);
    }

    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
        running().flush();
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return running().written(offsets);
    }

    @Override
    public void stop() {
        Sink stopped = sink;
        sink = null;
        if (stopped != null) {
            stopped.close();
        }
    }

    private Sink running() {
        if (sink == null) {
            throw new IllegalStateException("the task is not running");
        }
        return sink;
    }
}
