package dev.millrace.connector.social.source.feed;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * A post of any network.
 *
 * @param position the place in the feed; grows with time, but posts arrive only roughly in its order
 * @param hashtags stored in lower case, each once
 */
public record Post(
        long position,
        String id,
        Instant createdAt,
        String user,
        String text,
        int likes,
        int replies,
        List<String> hashtags) {

    public Post {
        hashtags = hashtags.stream()
                .filter(tag -> !tag.isBlank())
                .map(tag -> tag.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }
}
