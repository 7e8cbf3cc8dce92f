package dev.millrace.connector.social;

import dev.millrace.connector.social.source.FeedReader;
import dev.millrace.connector.social.source.RecordBuffer;
import dev.millrace.connector.social.source.RecordWriter;
import dev.millrace.connector.social.source.SocialSourceConfig;
import dev.millrace.connector.social.source.SystemTime;
import dev.millrace.connector.social.source.feed.Backoff;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the thread that reads the feed, and hands its records to the worker. */
public final class SocialSourceTask extends TableSourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(SocialSourceTask.class);
    private static final long POLL_MS = 100;
    private static final long STOP_MS = 2_000;

    private record Running(Thread reader, RecordBuffer buffer) {}

    private final Time time;
    private final DoubleSupplier random;
    private volatile @Nullable Running running;

    public SocialSourceTask() {
        this(new SystemTime(), Math::random);
    }

    SocialSourceTask(Time time, DoubleSupplier random) {
        this.time = time;
        this.random = random;
    }

    @Override
    public String version() {
        return SocialSourceConfig.VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new SocialSourceConfig(settings);
        Feed feed = config.newFeed(time);
        Map<String, Object> offset = context.offsetStorageReader().offset(feed.partition());
        var buffer = new RecordBuffer(config.bufferBytesMax());
        var reader = new FeedReader(
                config,
                feed,
                offset == null ? null : Cursor.fromOffset(offset),
                new RecordWriter(config, feed.partition(), buffer),
                new Backoff(random),
                time,
                contact());
        var thread = new Thread(() -> read(reader), config.connectorName() + "-feed");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, error) -> buffer.fail(
                error instanceof ConnectException known
                        ? known
                        : new ConnectException("reading " + config.url() + " failed", error)));
        running = new Running(thread, buffer);
        thread.start();
    }

    private static void read(FeedReader reader) {
        try {
            reader.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The task is stopping.
        }
    }

    /** A feed has no end, so a finite pipeline must not take a quiet moment for one. */
    @Override
    public boolean isCaughtUp() {
        return false;
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {
        List<SourceRecord> records = Objects.requireNonNull(running, "the task is not started")
                .buffer()
                .take(POLL_MS);
        return SourceEvent.ofRows(records);
    }

    /** Waits for the connection's end, because X refuses a second connection of the same app. */
    @Override
    public void stop() {
        Running task = running;
        if (task == null) {
            return;
        }
        task.buffer().close();
        task.reader().interrupt();
        try {
            task.reader().join(STOP_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (task.reader().isAlive()) {
            LOG.warn("Reader has not stopped yet: thread={}", task.reader().getName());
        }
    }
}
