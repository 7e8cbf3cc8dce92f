package dev.millrace.connector.social.source.x;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.support.BadRowException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts the messages of X's stream to posts. */
final class Tweets {

    /** Requests the fields that {@link #toPost} reads. */
    static final String QUERY =
            "tweet.fields=created_at,author_id,public_metrics,entities,note_tweet&expansions=author_id&user.fields=username";

    /** An id is the milliseconds since this time, followed by {@link #SEQUENCE_BITS} bits. */
    private static final long ID_EPOCH_MS = 1_288_834_974_657L;

    private static final int SEQUENCE_BITS = 22;

    private Tweets() {}

    static long idAt(long epochMs) {
        return (epochMs - ID_EPOCH_MS) << SEQUENCE_BITS;
    }

    static long timeMsOf(long id) {
        return (id >> SEQUENCE_BITS) + ID_EPOCH_MS;
    }

    /** Returns the post, or null for an edit, which arrives with an id of its own. */
    static @Nullable Post toPost(JsonNode message) throws BadRowException {
        JsonNode tweet = message.path("data");
        long id = Json.position(tweet, "id");
        if (tweet.at("/edit_history_tweet_ids/0").asLong(id) != id) {
            return null;
        }
        // The text of a long post is cut off outside its note.
        JsonNode content = tweet.hasNonNull("note_tweet") ? tweet.path("note_tweet") : tweet;
        return new Post(
                id,
                Long.toString(id),
                Json.time(tweet.path("created_at")).orElse(Instant.ofEpochMilli(timeMsOf(id))),
                username(message, Json.text(tweet, "author_id")),
                Json.text(content, "text")
                        .replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&amp;", "&"),
                tweet.at("/public_metrics/like_count").asInt(),
                tweet.at("/public_metrics/reply_count").asInt(),
                content.at("/entities/hashtags").findValuesAsText("tag"));
    }

    private static String username(JsonNode message, String authorId) {
        for (JsonNode user : message.at("/includes/users")) {
            if (user.path("id").asText().equals(authorId)) {
                return user.path("username").asText(authorId);
            }
        }
        return authorId;
    }
}
