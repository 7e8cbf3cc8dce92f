package dev.millrace.connector.social.source;

import dev.millrace.connector.social.source.feed.Backoff;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.Deduplicator;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Message;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a feed over one connection after the other, each from the cursor of the last. Reader thread only. */
public final class FeedReader {

    private static final Logger LOG = LoggerFactory.getLogger(FeedReader.class);

    /** A connection without new posts counts as working after this time. Shorter ones get a back-off. */
    private static final long STABLE_MS = 10_000;

    private final SocialSourceConfig config;
    private final Feed feed;
    private final RecordWriter writer;
    private final Backoff backoff;
    private final Time time;
    private final Contact contact;
    private final Deduplicator deduplicator;
    private boolean hasGap;

    public FeedReader(
            SocialSourceConfig config,
            Feed feed,
            @Nullable Cursor stored,
            RecordWriter writer,
            Backoff backoff,
            Time time,
            Contact contact) {
        this.contact = contact;
        this.config = config;
        this.feed = feed;
        this.writer = writer;
        this.backoff = backoff;
        this.time = time;
        this.deduplicator = new Deduplicator(stored, feed.positionAt(time.nowMs() - config.lookbackMs()));
        this.hasGap = stored != null || config.lookbackMs() > 0;
    }

    /**
     * Reads until the thread is interrupted.
     *
     * @throws ConnectException when the user has to change something
     */
    public void run() throws InterruptedException {
        long workedMs = time.nowMs();
        while (true) {
            var attempt = new Attempt();
            DisconnectException end = attempt.read();
            hasGap = true;
            boolean hasWorked = attempt.hasWorked();
            if (hasWorked) {
                backoff.reset();
                workedMs = time.nowMs();
            } else if (time.nowMs() - workedMs >= config.reconnectTimeoutMs()) {
                throw Code.UNREACHABLE.error(
                        "no working connection to {} for {} ms ({}): check url and the network, or raise {reconnect.timeout.ms}",
                        config.url(),
                        config.reconnectTimeoutMs(),
                        end.getMessage());
            }
            long delayMs = backoff.nextDelayMs(end);
            contact.onRetry(this, "no working connection to " + config.url() + ": " + end.getMessage());
            LOG.info(
                    "Feed disconnected: connector={} url={} retryInMs={} error={}",
                    config.connectorName(),
                    config.url(),
                    delayMs,
                    end.getMessage());
            time.sleep(delayMs);
        }
    }

    private final class Attempt implements Feed.Listener {

        private @Nullable Long openedMs;
        private boolean delivered;

        /** Reads one connection, and returns the reason for its end. */
        DisconnectException read() throws InterruptedException {
            deduplicator.onConnect();
            contact.onRequest(FeedReader.this);
            try {
                feed.read(hasGap ? deduplicator.cursor() : null, this);
                return DisconnectException.network("the server closed the connection");
            } catch (DisconnectException e) {
                return e;
            } finally {
                contact.onRequestEnd(FeedReader.this);
            }
        }

        boolean hasWorked() {
            return openedMs != null && (delivered || time.nowMs() - openedMs >= STABLE_MS);
        }

        @Override
        public void onOpen() {
            openedMs = time.nowMs();
            contact.onRequestEnd(FeedReader.this);
            contact.onSuccess(FeedReader.this);
            LOG.info("Feed connected: connector={} url={}", config.connectorName(), config.url());
        }

        @Override
        public void onMessage(Message message, Feed.Parser parser, boolean replayed) throws DisconnectException {
            try {
                Post post = parser.toPost(message.json());
                if (post == null) {
                    return;
                }
                contact.onPartialAnswer(FeedReader.this);
                if (deduplicator.add(post, replayed)) {
                    delivered = true;
                    writer.write(post, deduplicator.cursor());
                }
            } catch (BadRowException e) {
                if (deduplicator.addMalformed(message.text())) {
                    writer.writeMalformed(message.text(), e, deduplicator.cursor());
                }
            }
        }
    }
}
