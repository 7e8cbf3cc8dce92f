package dev.millrace.connector.social;

import static org.awaitility.Awaitility.await;

import dev.millrace.connector.social.source.feed.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** A started task whose waits are recorded instead of slept. */
public final class RunningTask implements SourceTaskContext, OffsetStorageReader, Time, AutoCloseable {

    final List<Long> delaysMs = new CopyOnWriteArrayList<>();

    private final AtomicLong nowMs = new AtomicLong(LocalNetwork.START.toEpochMilli());
    private final SocialSourceTask task = new SocialSourceTask(this, () -> 0);
    private final Map<String, String> settings;

    RunningTask(Map<String, String> base, String... overrides) {
        settings = new HashMap<>(base);
        for (String override : overrides) {
            String[] pair = override.split("=", 2);
            settings.put(pair[0], pair[1]);
        }
        task.initialize(this);
        task.start(settings);
    }

    static int number(SourceRecord record) {
        return Integer.parseInt(((Struct) record.value()).getString("text").split(" ")[0]);
    }

    public static void waitUntil(java.util.concurrent.Callable<Boolean> condition) {
        await().pollInSameThread().pollInterval(Duration.ofMillis(2)).until(condition);
    }

    /** Polls until there are at least this many records. */
    List<SourceRecord> read(int count) {
        List<SourceRecord> records = new ArrayList<>();
        waitUntil(() -> {
            records.addAll(Objects.requireNonNullElse(task.poll(), List.of()));
            return records.size() >= count;
        });
        return records;
    }

    /** Polls once. */
    boolean readsRecords() throws InterruptedException {
        return task.poll() != null;
    }

    List<Integer> numbers(int count) {
        return read(count).stream().map(RunningTask::number).toList();
    }

    @Override
    public long nowMs() {
        return nowMs.get();
    }

    @Override
    public void sleep(long ms) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        delaysMs.add(ms);
        nowMs.addAndGet(ms);
    }

    @Override
    public Map<String, String> configs() {
        return settings;
    }

    @Override
    public OffsetStorageReader offsetStorageReader() {
        return this;
    }

    @Override
    public @Nullable PluginMetrics pluginMetrics() {
        return null;
    }

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        return null;
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        return Map.of();
    }

    @Override
    public void close() {
        task.stop();
    }
}
