package dev.millrace.connector.social;

import dev.millrace.connector.social.source.FeedReader;
import dev.millrace.connector.social.source.RecordWriter;
import dev.millrace.connector.social.source.SocialSourceConfig;
import dev.millrace.connector.social.source.SystemTime;
import dev.millrace.connector.social.source.feed.Backoff;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the thread that reads the feed, and hands its records to the worker. */
public final class SocialSourceTask extends TableSourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(SocialSourceTask.class);
    private static final long POLL_MS = 100;
    private static final int BATCH_RECORDS_MAX = 1_000;

    private final Time time;
    private final DoubleSupplier random;
    private volatile @Nullable ReadAhead<SourceRecord> posts;

    public SocialSourceTask() {
        this(new SystemTime(), Math::random);
    }

    SocialSourceTask(Time time, DoubleSupplier random) {
        this.time = time;
        this.random = random;
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new SocialSourceConfig(settings);
        ApiClient client = config.newClient(time);
        Feed feed = config.newFeed(client, time);
        Map<String, Object> offset = context.offsetStorageReader().offset(feed.partition());
        var buffer = new ReadAhead<SourceRecord>(config.bufferBytesMax());
        var reader = new FeedReader(
                config,
                feed,
                offset == null ? null : Cursor.fromOffset(offset),
                new RecordWriter(config, feed.partition(), buffer),
                new Backoff(random),
                time,
                contact());
        posts = buffer;
        buffer.start(config.connectorName() + "-feed", () -> {
            try (client) {
                reader.run();
            }
        });
    }

    /** A feed has no end, so a finite pipeline must not take a quiet moment for one. */
    @Override
    public boolean isCaughtUp() {
        return false;
    }

    @Override
    public boolean wantsCommits() {
        return false;
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {
        ReadAhead<SourceRecord> buffer = Objects.requireNonNull(posts, "the task is not started");
        List<SourceRecord> records = new ArrayList<>();
        SourceRecord next = buffer.poll(POLL_MS);
        while (next != null) {
            records.add(next);
            next = buffer.isEmpty() || records.size() == BATCH_RECORDS_MAX ? null : buffer.poll(0);
        }
        return SourceEvent.ofRows(records);
    }

    /** Waits for the connection's end, because X refuses a second connection of the same app. */
    @Override
    public void stop() {
        ReadAhead<SourceRecord> buffer = posts;
        if (buffer != null) {
            buffer.close();
            if (!buffer.awaitEnd()) {
                LOG.warn("The feed's reader has not stopped yet");
            }
        }
    }
}
