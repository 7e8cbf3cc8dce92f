package dev.millrace.connector.social.source.bluesky;

import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Message;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.social.source.http.WebSocketStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads posts from a Jetstream server. A position is the event's {@code time_us}. */
public final class BlueskyFeed implements Feed {

    /** Jetstream recommends a few seconds of overlap. The floor of a quiet feed can be days older. */
    private static final long REWIND_US_MAX = 10_000_000;

    private final ApiClient client;
    private final URI url;
    private final List<String> dids;

    /** @param dids the accounts to read; empty for all */
    public BlueskyFeed(ApiClient client, URI url, List<String> dids) {
        this.client = client;
        this.url = url.getPath().isEmpty() ? url.resolve("/subscribe") : url;
        this.dids = dids;
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("feed", "bluesky");
    }

    @Override
    public long positionAt(long epochMs) {
        return epochMs * 1000;
    }

    @Override
    public void read(@Nullable Cursor cursor, Listener listener) throws DisconnectException, InterruptedException {
        try (WebSocketStream stream = client.webSocket(subscription(cursor))) {
            if (!dids.isEmpty()) {
                // Thousands of accounts don't fit into a URL.
                stream.send(Json.write(Map.of(
                        "type",
                        "options_update",
                        "payload",
                        Map.of("wantedCollections", List.of(JetstreamEvents.POSTS), "wantedDids", dids))));
                // A few accounts can be silent for hours. The whole network never is.
                stream.keepAliveWithPings();
            }
            listener.onOpen();
            for (Message message = stream.next(); message != null; message = stream.next()) {
                listener.onMessage(message, JetstreamEvents::toPost, true);
            }
        }
    }

    private String subscription(@Nullable Cursor cursor) {
        return url + "?wantedCollections=" + JetstreamEvents.POSTS
                + (dids.isEmpty() ? "" : "&requireHello=true")
                + (cursor == null ? "" : "&cursor=" + Math.max(cursor.floor() + 1, cursor.newest() - REWIND_US_MAX));
    }
}
