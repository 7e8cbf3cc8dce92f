package dev.millrace.connector.social.source.mastodon;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Message;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.social.source.http.RefusedException;
import dev.millrace.connector.social.source.http.ResponseBody;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.contract.problem.Code;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a timeline of a Mastodon server. A position is the id of a status. The stream has no cursor, so a gap is read from the
 * REST API: most of it before the stream opens, since that can take long, and the rest afterwards, so that the two overlap.
 */
public final class MastodonFeed implements Feed {

    private static final int PAGE_SIZE = 40;

    /** An id is a time in milliseconds, followed by these bits. */
    private static final int SEQUENCE_BITS = 16;

    private static final Pattern STREAMING_URL = Pattern.compile("(?:ws|http)(s?://[\\w.:\\[\\]/-]+?)/*");

    private final ApiClient client;
    private final URI url;
    private final Timeline timeline;
    private final int messageLengthMax;
    private final Time time;
    private List<String> disabledParts = List.of();

    public MastodonFeed(ApiClient client, URI url, Timeline timeline, int messageLengthMax, Time time) {
        this.client = client;
        this.url = url;
        this.timeline = timeline;
        this.messageLengthMax = messageLengthMax;
        this.time = time;
    }

    @Override
    public Map<String, String> partition() {
        return Map.of("feed", "mastodon/" + url.getHost() + "/" + timeline.name());
    }

    @Override
    public long positionAt(long epochMs) {
        return epochMs << SEQUENCE_BITS;
    }

    @Override
    public void read(@Nullable Cursor cursor, Listener listener) throws DisconnectException, InterruptedException {
        String streamUrl = discoverStreamingUrl() + timeline.streamPath();
        if (cursor == null && timeline.isList()) {
            page("limit=1"); // The stream opens without the scope that the first gap would need.
        }
        long position = cursor == null ? 0 : catchUp(cursor.floor(), listener);
        try (ResponseBody stream = client.stream(streamUrl)) {
            if (cursor != null) {
                catchUp(position, listener);
            }
            listener.onOpen();
            var events = new ServerSentEvents(messageLengthMax);
            for (Message line = stream.nextLine(); line != null; line = stream.nextLine()) {
                ServerSentEvents.Event event = events.onLine(line);
                if (event != null && event.name().equals("update")) {
                    listener.onMessage(event.data(), this::toPost, false);
                }
            }
        }
    }

    private String discoverStreamingUrl() throws DisconnectException, InterruptedException {
        String announced;
        try {
            JsonNode instance = client.get(url + "/api/v2/instance");
            maybeWarn(timeline.disabledParts(instance));
            announced = instance.at("/configuration/urls/streaming").asText("");
        } catch (RefusedException e) {
            if (e.status() != 404) {
                throw e;
            }
            // Servers before Mastodon 4.0.
            announced = client.get(url + "/api/v1/instance")
                    .at("/urls/streaming_api")
                    .asText("");
        }
        return streamingUrl(url, client.quote(announced));
    }

    /** A disabled feed opens and stays silent, unless the user's role may view it. */
    private void maybeWarn(List<String> disabled) {
        if (!disabled.isEmpty() && !disabled.equals(disabledParts)) {
            Code.LEFT_OUT.warn(
                    "{} has disabled the {} posts of the timeline {}, so they arrive only for its staff; choose another"
                            + " {mastodon.timeline} or server",
                    url,
                    String.join(" and ", disabled),
                    timeline.name());
        }
        disabledParts = disabled;
    }

    /** Returns the HTTP form of the announced address. The token goes there, so it must be encrypted if the server's is. */
    static String streamingUrl(URI server, String announced) {
        if (announced.isEmpty()) {
            return server.toString();
        }
        Matcher address = STREAMING_URL.matcher(announced);
        if (!address.matches()
                || (server.getScheme().equals("https") && !address.group(1).startsWith("s"))) {
            throw new ConnectException(server + " announces the streaming address '" + announced
                    + "', which is not a wss:// address: ask its administrator to correct it");
        }
        return "http" + address.group(1);
    }

    /** Delivers the statuses between this id and the timeline's present end. Returns the last id. */
    private long catchUp(long afterId, Listener listener) throws DisconnectException, InterruptedException {
        // Neither a short nor an empty page marks the end: filters shorten pages, and a busy timeline always has more.
        long endId = lastId(page("limit=" + PAGE_SIZE));
        long position = afterId;
        while (position < endId) {
            List<JsonNode> page = page("limit=" + PAGE_SIZE + "&min_id=" + position);
            for (JsonNode status : page) {
                String text = status.toString();
                int length = Math.min(text.length(), messageLengthMax);
                listener.onMessage(new Message(text.substring(0, length), length < text.length()), this::toPost, true);
            }
            if (lastId(page) <= position) {
                break;
            }
            position = lastId(page);
        }
        return position;
    }

    /** Returns a page, oldest first. */
    private List<JsonNode> page(String query) throws DisconnectException, InterruptedException {
        JsonNode page;
        try {
            page = client.get(url + timeline.pagePath() + query);
        } catch (RefusedException e) {
            if (e.status() == 403 && timeline.isList()) {
                throw Code.ACCESS_DENIED
                        .of(
                                "{} refuses the pages of {}: set {access.token} to a token with the scopes read:statuses and read:lists",
                                url,
                                timeline.name())
                        .toException(e);
            }
            throw e;
        }
        if (!page.isArray()) {
            throw DisconnectException.server("the timeline did not answer with a list of statuses");
        }
        return page.valueStream()
                .sorted(Comparator.comparingLong(MastodonFeed::id))
                .toList();
    }

    private static long lastId(List<JsonNode> page) {
        return page.isEmpty() ? 0 : id(page.get(page.size() - 1));
    }

    private static long id(JsonNode status) {
        return status.path("id").asLong();
    }

    private @Nullable Post toPost(JsonNode status) throws BadRowException {
        return Statuses.toPost(status, Instant.ofEpochMilli(time.nowMs()));
    }
}
