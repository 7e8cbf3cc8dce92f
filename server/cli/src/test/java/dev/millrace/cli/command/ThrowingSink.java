package dev.millrace.cli.command;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Throws from put for a batch with a refused value, and quotes its password. */
public final class ThrowingSink extends SinkConnector {

    static final Set<Object> REFUSED = ConcurrentHashMap.newKeySet();
    static final Queue<SinkRecord> WRITTEN = new ConcurrentLinkedQueue<>();

    private Map<String, String> config;

    @Override
    public void start(Map<String, String> settings) {
        config = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Writer.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int max) {
        return List.of(config);
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }

    public static final class Writer extends SinkTask {

        private String password;

        @Override
        public void start(Map<String, String> settings) {
            password = settings.get("password");
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            if (records.stream().map(SinkRecord::value).anyMatch(REFUSED::contains)) {
                throw new IllegalArgumentException("refused with " + password);
            }
            WRITTEN.addAll(records);
        }

        @Override
        public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
