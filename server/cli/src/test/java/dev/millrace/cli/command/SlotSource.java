package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/** A mirror whose database keeps {@code retained} bytes for it. Its offset names its slot after its URL. A URL with "away" can't be released. */
public final class SlotSource extends TestSource {

    /** The released slots. */
    static final List<String> released = new CopyOnWriteArrayList<>();

    private static final Map<String, String> PARTITION = Map.of(Mirror.PARTITION, "slot");
    private static final Set<String> inUse = ConcurrentHashMap.newKeySet();

    @Override
    public Class<? extends Task> taskClass() {
        return Reader.class;
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("connection.url", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "")
                .define("retained", ConfigDef.Type.LONG, 0, ConfigDef.Importance.HIGH, "");
    }

    public List<String> releaseSource(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        String url = settings.get("connection.url");
        if (url.contains("away")) {
            throw new ConnectException("the database is away: run DROP SLOT");
        }
        if (offsets.isEmpty()) {
            return List.of(); // A repeated purge.
        }
        assertThat(inUse).doesNotContain(settings.get("name"));
        assertThat(offsets).containsEntry(PARTITION, Map.of("slot", url));
        assertThat(settings.get(Mirror.CLUSTER)).isNotBlank();
        released.add(url);
        return List.of("dropped the slot " + url);
    }

    public static final class Reader extends BatchTask {
        private String name;

        @Override
        public void start(Map<String, String> settings) {
            name = settings.get("name");
            inUse.add(name);
            PluginMetrics metrics = context.pluginMetrics();
            Map.<String, Object>of(
                            "caught-up",
                            0,
                            "mirror-phases",
                            "shop.orders=following,shop.items=reading again",
                            "mirror-delay-ms",
                            250L,
                            "mirror-retained-bytes",
                            Long.valueOf(settings.getOrDefault("retained", "0")))
                    .forEach((gauge, value) ->
                            metrics.addMetric(metrics.metricName(gauge, "", new LinkedHashMap<>()), (Gauge<Object>)
                                    (config, nowMs) -> value));
            if (Mirror.isEnabled(settings)) {
                batches.add(List.of(
                        new SourceRecord(PARTITION, Map.of("slot", settings.get("connection.url")), null, null, null)));
            }
        }

        @Override
        public void stop() {
            inUse.remove(name);
        }
    }
}
