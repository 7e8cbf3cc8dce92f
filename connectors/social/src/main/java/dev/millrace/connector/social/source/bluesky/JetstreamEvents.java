package dev.millrace.connector.social.source.bluesky;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.support.BadRowException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts Jetstream's events to posts. */
final class JetstreamEvents {

    static final String POSTS = "app.bsky.feed.post";

    private JetstreamEvents() {}

    /** Returns the new post, or null for any other event. */
    static @Nullable Post toPost(JsonNode event) throws BadRowException {
        long timeUs = Json.position(event, "time_us");
        JsonNode commit = event.path("commit");
        if (!commit.path("operation").asText().equals("create")
                || !commit.path("collection").asText().equals(POSTS)) {
            return null;
        }
        String did = Json.text(event, "did");
        JsonNode record = commit.path("record");
        Instant received = Instant.ofEpochMilli(timeUs / 1000);
        // The author's app sets createdAt. A time in the future would close the windows of every job downstream.
        Instant createdAt =
                Json.time(record.path("createdAt")).filter(received::isAfter).orElse(received);
        String uri = "at://" + did + "/" + POSTS + "/" + Json.text(commit, "rkey");
        return new Post(timeUs, uri, createdAt, did, Json.text(record, "text"), 0, 0, hashtags(record));
    }

    private static List<String> hashtags(JsonNode record) {
        List<String> hashtags = new ArrayList<>();
        for (JsonNode facet : record.path("facets")) {
            for (JsonNode feature : facet.path("features")) {
                if (feature.path("$type").asText().equals("app.bsky.richtext.facet#tag")) {
                    hashtags.add(feature.path("tag").asText(""));
                }
            }
        }
        record.path("tags").forEach(tag -> hashtags.add(tag.asText("")));
        return hashtags;
    }
}
