package dev.millrace.connector.datagen;

import dev.millrace.connector.datagen.source.Batches;
import dev.millrace.connector.datagen.source.DatagenSourceConfig;
import dev.millrace.connector.datagen.source.Shard;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Waits until records are due, and hands them to the worker. */
public final class DatagenSourceTask extends TableSourceTask {

    private static final long WAIT_MS_MAX = 100;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private @Nullable Batches batches;
    private long startedNs;
    private volatile boolean ended;

    @Override
    public void start(Map<String, String> settings) {
        var config = new DatagenSourceConfig(settings);
        List<Map<String, String>> partitions =
                config.shards().stream().map(Shard::partition).toList();
        batches = new Batches(config, context.offsetStorageReader().offsets(partitions));
        startedNs = System.nanoTime();
    }

    @Override
    public boolean isCaughtUp() {
        return ended;
    }

    @Override
    public boolean wantsCommits() {
        return false;
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {
        Batches source = Objects.requireNonNull(batches, "the task is not started");
        long waitMs = Math.min(source.delayMs(elapsedMs()), WAIT_MS_MAX);
        if (stopped.await(waitMs, TimeUnit.MILLISECONDS)) {
            return List.of();
        }
        List<SourceRecord> records = source.next(elapsedMs(), System.currentTimeMillis());
        ended = source.hasEnded();
        return SourceEvent.ofRows(records);
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
    }

    @Override
    public void stop() {
        stopped.countDown();
    }
}
