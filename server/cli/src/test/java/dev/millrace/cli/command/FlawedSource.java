package dev.millrace.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Returns one batch with good records at both ends, and a record for each kind of failure between them. With the setting
 * {@code unreachable}, it waits for its system forever.
 */
public final class FlawedSource extends SourceConnector {

    static final Set<String> COMMITTED = ConcurrentHashMap.newKeySet();

    private Map<String, String> config;

    @Override
    public void start(Map<String, String> settings) {
        config = settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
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

    public static final class Reader extends SourceTask {

        private static final Map<String, String> PARTITION = Map.of("file", "a");
        private final BlockingQueue<List<SourceRecord>> batches = new LinkedBlockingQueue<>();
        private String topic;

        @Override
        public void start(Map<String, String> settings) {
            topic = settings.get("name");
            if (settings.containsKey("unreachable")) {
                PluginMetrics metrics = context.pluginMetrics();
                metrics.addMetric(metrics.metricName("caught-up", "", new LinkedHashMap<>()), (Gauge<Integer>)
                        (config, nowMs) -> 0);
            } else if (context.offsetStorageReader().offset(PARTITION) == null) {
                batches.add(List.of(
                        record("1", "first", null),
                        record("two", "no number", null),
                        record("3", "x".repeat(1_100_000), null),
                        record(null, "no key", null),
                        record("5", "far ahead", Long.MAX_VALUE / 2),
                        record("6", new StringBuilder("no Connect data"), null),
                        record("7", "last", null)));
            }
        }

        private SourceRecord record(String key, Object value, Long timestamp) {
            return new SourceRecord(
                    PARTITION, Map.of("key", String.valueOf(key)), topic, null, null, key, null, value, timestamp);
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            return batches.poll(20, TimeUnit.MILLISECONDS);
        }

        @Override
        public void commit() {
            COMMITTED.add(topic);
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
