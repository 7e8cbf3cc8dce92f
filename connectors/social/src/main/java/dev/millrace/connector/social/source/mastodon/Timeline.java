package dev.millrace.connector.social.source.mastodon;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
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

    /** Returns whether this is a list, whose pages need the scope read:lists. */
    boolean isList() {
        return name.startsWith("list:");
    }

    /** Returns the parts of this timeline that the server's description says are disabled: local, remote, or both. */
    List<String> disabledParts(JsonNode instance) {
        if (isList() || name.equals("home")) {
            return List.of();
        }
        JsonNode access = instance.at("/configuration/timelines_access")
                .path(name.startsWith("hashtag:") ? "hashtag_feeds" : "live_feeds");
        List<String> parts = List.of("local", "remote");
        return (parts.contains(name) ? List.of(name) : parts)
                .stream()
                        .filter(part -> access.path(part).asText().equals("disabled"))
                        .toList();
    }

    private static Optional<Timeline> of(String name, String stream, String page) {
        return Optional.of(new Timeline(name, "/api/v1/streaming/" + stream, "/api/v1/timelines/" + page));
    }
}
