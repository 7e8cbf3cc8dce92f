package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.LogStatus;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;

/** A mirror whose database keeps {@code retained} bytes for it. Its offset names its slot after its URL. A URL with "away" can't be released. */
public final class SlotSource extends TestSource implements TableSource {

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

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return List.of();
    }

    @Override
    public List<String> release(
            Map<String, String> settings, String cluster, Map<Map<String, ?>, Map<String, ?>> offsets) {
        String url = settings.get("connection.url");
        if (url.contains("away")) {
            throw new ConnectException("the database is away: run DROP SLOT");
        }
        if (offsets.isEmpty()) {
            return List.of(); // A repeated purge.
        }
        assertThat(inUse).doesNotContain(settings.get("name"));
        assertThat(offsets).containsEntry(PARTITION, Map.of("slot", url));
        assertThat(cluster).isNotBlank();
        released.add(url);
        return List.of("dropped the slot " + url);
    }

    public static final class Reader extends TableSourceTask {

        private final BlockingQueue<SourceEvent> events = new LinkedBlockingQueue<>();
        private volatile LogStatus status;
        private String name;

        @Override
        public void start(Map<String, String> settings) {
            name = settings.get("name");
            inUse.add(name);
            status = new LogStatus(
                    Map.of("shop.orders", LogStatus.Phase.FOLLOWING, "shop.items", LogStatus.Phase.READING_AGAIN),
                    250,
                    Long.valueOf(settings.getOrDefault("retained", "0")));
            if (Mirror.isEnabled(settings)) {
                events.add(new SourceEvent.Offset(PARTITION, Map.of("slot", settings.get("connection.url"))));
            }
        }

        @Override
        public List<SourceEvent> read() throws InterruptedException {
            return Stream.ofNullable(events.poll(20, TimeUnit.MILLISECONDS)).toList();
        }

        @Override
        public boolean isCaughtUp() {
            return false;
        }

        @Override
        public LogStatus logStatus() {
            return status;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {
            inUse.remove(name);
        }
    }
}
