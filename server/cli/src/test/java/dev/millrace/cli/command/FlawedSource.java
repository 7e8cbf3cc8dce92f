package dev.millrace.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Returns one batch with good records at both ends, and a record for each kind of failure between them. With the setting
 * {@code unreachable}, it waits for its system forever.
 */
public final class FlawedSource extends TestSource {

    static final Set<String> COMMITTED = ConcurrentHashMap.newKeySet();

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
    }

    public static final class Reader extends BatchTask {

        private static final Map<String, String> PARTITION = Map.of("file", "a");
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
        public void commit() {
            COMMITTED.add(topic);
        }
    }
}
