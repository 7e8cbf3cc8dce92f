package dev.millrace.connector.social.source.mastodon;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.support.BadRowException;
import java.time.Duration;
import java.time.Instant;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Converts Mastodon's statuses to posts. */
final class Statuses {

    /** The clocks of two servers may differ by this much. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    private Statuses() {}

    /** Returns the post, or null for a boost, which has no text of its own. */
    static @Nullable Post toPost(JsonNode status, Instant received) throws BadRowException {
        if (status.hasNonNull("reblog")) {
            return null;
        }
        long id = Json.position(status, "id");
        Instant createdAt = Json.time(status.path("created_at"))
                .orElseThrow(() -> new BadRowException("created_at is missing or is not a time"));
        return new Post(
                id,
                Long.toString(id),
                // The author's server sets the time. One in the future would close the windows of every job downstream.
                createdAt.isAfter(received.plus(CLOCK_SKEW_MAX)) ? received : createdAt,
                Json.text(status.path("account"), "acct"),
                toText(Json.text(status, "content")),
                status.path("favourites_count").asInt(),
                status.path("replies_count").asInt(),
                status.path("tags").findValuesAsText("name"));
    }

    /** Removes the markup. Line breaks and paragraphs stay, and links keep their full text. */
    static String toText(String html) {
        Element body = Jsoup.parseBodyFragment(html).body();
        body.select("p, blockquote, pre, ul, ol, div, h1, h2, h3, h4, h5, h6")
                .forEach(block -> block.prependText("\n\n").appendText("\n\n"));
        body.select("li").forEach(item -> item.appendText("\n"));
        return body.wholeText().replaceAll("\n{3,}", "\n\n").strip();
    }
}
