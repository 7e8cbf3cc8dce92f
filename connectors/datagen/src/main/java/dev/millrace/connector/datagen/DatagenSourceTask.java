package dev.millrace.connector.datagen;

import dev.millrace.connector.datagen.source.Batches;
import dev.millrace.connector.datagen.source.DatagenSourceConfig;
import dev.millrace.connector.datagen.source.Shard;
import dev.millrace.connector.support.Gauges;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/** Waits until records are due, and hands them to the worker. */
public final class DatagenSourceTask extends SourceTask {

    private static final long WAIT_MS_MAX = 100;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private @Nullable Batches batches;
    private long startedNs;
    private volatile boolean ended;

    @Override
    public String version() {
        return DatagenSourceConnector.VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new DatagenSourceConfig(settings);
        List<Map<String, String>> partitions =
                config.shards().stream().map(Shard::partition).toList();
        batches = new Batches(config, context.offsetStorageReader().offsets(partitions));
        startedNs = System.nanoTime();
        registerMetric();
    }

    /** Lets a finite pipeline tell the end from a pause. */
    private void registerMetric() {
        Gauges.of(() -> context.pluginMetrics())
                .add("caught-up", "1 after the last record, else 0.", () -> ended ? 1 : 0);
    }

    @Override
    public @Nullable List<SourceRecord> poll() throws InterruptedException {
        Batches source = Objects.requireNonNull(batches, "the task is not started");
        long waitMs = Math.min(source.delayMs(elapsedMs()), WAIT_MS_MAX);
        if (stopped.await(waitMs, TimeUnit.MILLISECONDS)) {
            return null;
        }
        List<SourceRecord> records = source.next(elapsedMs(), System.currentTimeMillis());
        ended = source.hasEnded();
        return records.isEmpty() ? null : records;
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
    }

    @Override
    public void stop() {
        stopped.countDown();
    }
}
