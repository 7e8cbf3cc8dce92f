package dev.millrace.connector.social.source.mastodon;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A timeline and its two endpoints.
 *
 * @param streamPath the path and query in the streaming API
 * @param pagePath the path in the REST API, ready for another query parameter
 */
public record Timeline(String name, String streamPath, String pagePath) {

    private static final Pattern HASHTAG = Pattern.compile("hashtag:#?([^\\s#,/.]+)");
    private static final Pattern LIST = Pattern.compile("list:(\\w+)");

    /** Returns the timeline of this name, if there is one. */
    public static Optional<Timeline> named(String name) {
        Matcher hashtag = HASHTAG.matcher(name);
        if (hashtag.matches()) {
            String tag = URLEncoder.encode(hashtag.group(1), StandardCharsets.UTF_8);
            return of(name, "hashtag?tag=" + tag, "tag/" + tag + "?");
        }
        Matcher list = LIST.matcher(name);
        if (list.matches()) {
            return of(name, "list?list=" + list.group(1), "list/" + list.group(1) + "?");
        }
        return switch (name) {
            case "public" -> of(name, "public", "public?");
            case "local", "remote" -> of(name, "public/" + name, "public?" + name + "=true&");
            case "home" -> of(name, "user", "home?");
            default -> Optional.empty();
        };
    }

    private static Optional<Timeline> of(String name, String stream, String page) {
        return Optional.of(new Timeline(name, "/api/v1/streaming/" + stream, "/api/v1/timelines/" + page));
    }
}
