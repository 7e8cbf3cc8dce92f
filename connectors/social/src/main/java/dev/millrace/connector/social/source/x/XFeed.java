package dev.millrace.connector.social.source.x;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Message;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.social.source.http.ResponseBody;
import dev.millrace.connector.support.BadRowException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads X's filtered stream. A position is the id of a post. */
public final class XFeed implements Feed {

    private static final long MINUTE_MS = 60_000;

    /** Covers posts that were overtaken by the newest one, and the time to connect. */
    private static final long OVERLAP_MS = 20_000;

    private final ApiClient client;
    private final String url;
    private final StreamRules rules;
    private final int backfillMinutesMax;
    private final Time time;
    private boolean rulesApplied;

    public XFeed(ApiClient client, URI url, StreamRules rules, int backfillMinutesMax, Time time) {
        this.client = client;
        this.url = url + "/2/tweets/search/stream";
        this.rules = rules;
        this.backfillMinutesMax = backfillMinutesMax;
        this.time = time;
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("feed", "x");
    }

    @Override
    public long positionAt(long epochMs) {
        return Tweets.idAt(epochMs);
    }

    @Override
    public void read(@Nullable Cursor cursor, Listener listener) throws DisconnectException, InterruptedException {
        if (!rulesApplied) {
            rules.apply(client, url + "/rules");
            rulesApplied = true;
        }
        // The wait lengthens the gap, so it comes before the gap is measured.
        client.awaitRateLimit(URI.create(url).getRawPath());
        long minutes = cursor == null ? 0 : backfillMinutes(cursor);
        try (ResponseBody stream =
                client.stream(url + "?" + Tweets.QUERY + (minutes > 0 ? "&backfill_minutes=" + minutes : ""))) {
            listener.onOpen();
            for (Message line = stream.nextLine(); line != null; line = stream.nextLine()) {
                if (!line.text().isBlank()) { // An empty line is a heartbeat.
                    listener.onMessage(line, this::toPost, minutes > 0);
                }
            }
        }
    }

    private long backfillMinutes(Cursor cursor) {
        long gapMs = Math.max(0, time.nowMs() - Tweets.timeMsOf(cursor.newest()));
        return Math.min((gapMs + OVERLAP_MS) / MINUTE_MS + 1, backfillMinutesMax);
    }

    private @Nullable Post toPost(JsonNode message) throws BadRowException, DisconnectException {
        if (message.has("connection_issue")) {
            throw DisconnectException.server(client.quote(message.path("detail").asText()));
        }
        // Errors beside a post concern its expansions only.
        if (message.has("errors") && !message.has("data")) {
            throw DisconnectException.network("X ends the stream: "
                    + client.quote(message.at("/errors/0/title").asText()));
        }
        return Tweets.toPost(message);
    }
}
