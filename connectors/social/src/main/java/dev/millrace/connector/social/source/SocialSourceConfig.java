package dev.millrace.connector.social.source;

import dev.millrace.connector.social.source.bluesky.BlueskyFeed;
import dev.millrace.connector.social.source.feed.Feed;
import dev.millrace.connector.social.source.feed.Time;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.social.source.http.Token;
import dev.millrace.connector.social.source.mastodon.MastodonFeed;
import dev.millrace.connector.social.source.mastodon.Timeline;
import dev.millrace.connector.social.source.x.StreamRules;
import dev.millrace.connector.social.source.x.XFeed;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.contract.PluginVersion;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;

/** The checked settings of the connector. */
public final class SocialSourceConfig extends AbstractConfig {

    private static final int DIDS_MAX = 10_000;

    private final Network network;
    private final URI url;
    private final Token token;
    private final Timeline timeline;

    /** @throws ConfigException in one line, when a setting is wrong */
    public SocialSourceConfig(Map<String, String> settings) {
        super(SocialSettings.definition(), settings, false);
        network = SettingValues.choice(this, SocialSettings.NETWORK, Network.class);
        url = parseUrl();
        token = parseToken();
        String name = getString(SocialSettings.TIMELINE);
        timeline = Timeline.named(name)
                .orElseThrow(() -> new SettingException(
                        SocialSettings.TIMELINE,
                        "'" + name + "' is not a timeline: use public, local, remote, home, hashtag:NAME or list:ID"));
        checkDids();
        if (malformedMessages() == MalformedMessages.DEAD_LETTER
                && (malformedTopic().isEmpty() || malformedTopic().equals(topic()))) {
            throw new SettingException(SocialSettings.MALFORMED_TOPIC, "dead-letter needs a separate topic: name one");
        }
        if (lookbackMs() > 0 && !replays()) {
            throw SettingException.of(
                    SocialSettings.LOOKBACK, "X replays posts only with backfill: set {x.backfill.minutes} too");
        }
    }

    private URI parseUrl() {
        String given = getString(SocialSettings.URL);
        // The error does not repeat the address, which may contain a secret.
        String remedy = "set it to the server's address, as " + network.scheme + "s://HOST, without user or query";
        try {
            URI uri = new URI(given.isEmpty() ? network.defaultUrl : given.replaceFirst("/+$", ""));
            if (!String.valueOf(uri.getScheme()).matches(network.scheme + "s?")
                    || uri.getHost() == null
                    || uri.getPort() > 0xFFFF
                    || uri.getUserInfo() != null
                    || uri.getQuery() != null
                    || uri.getFragment() != null) {
                throw new SettingException(
                        SocialSettings.URL, (given.isEmpty() ? "missing: " : "not usable: ") + remedy);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new SettingException(SocialSettings.URL, e.getReason() + ": " + remedy);
        }
    }

    private Token parseToken() {
        if (network == Network.BLUESKY) {
            return new Token("");
        }
        var password = getPassword(SocialSettings.TOKEN);
        String value = password == null ? "" : password.value();
        if (value.isEmpty()) {
            throw new SettingException(
                    SocialSettings.TOKEN,
                    "missing: set it to "
                            + (network == Network.X
                                    ? "the app's bearer token"
                                    : "a user's token with the scope read:statuses"));
        }
        // The HTTP client would refuse the header with an exception that quotes it.
        if (!value.matches("\\p{Graph}+")) {
            throw new SettingException(
                    SocialSettings.TOKEN,
                    "has spaces or characters outside ASCII: set it to the token alone, without 'Bearer'");
        }
        return new Token(value);
    }

    private void checkDids() {
        List<String> dids = getList(SocialSettings.DIDS);
        if (dids.size() > DIDS_MAX) {
            throw new SettingException(
                    SocialSettings.DIDS,
                    "Jetstream takes " + DIDS_MAX + " accounts: divide them among several connectors");
        }
        for (String did : dids) {
            if (!did.matches("did:[a-z]+:[\\w.:%-]+")) {
                throw new SettingException(
                        SocialSettings.DIDS, "'" + did + "' is not a DID: use the form did:plc:…, not a handle");
            }
        }
    }

    /** Creates the network's client, which the caller must close. */
    public ApiClient newClient(Time time) {
        return new ApiClient(
                "millrace-social/" + PluginVersion.of(getClass()),
                token,
                Duration.ofMillis(getInt(SocialSettings.READ_TIMEOUT)),
                getInt(SocialSettings.MESSAGE_LENGTH),
                time);
    }

    /** Creates the feed, without connecting. */
    public Feed newFeed(ApiClient client, Time time) {
        int lengthMax = getInt(SocialSettings.MESSAGE_LENGTH);
        return switch (network) {
            case BLUESKY -> new BlueskyFeed(client, url, getList(SocialSettings.DIDS));
            case MASTODON -> new MastodonFeed(client, url, timeline, lengthMax, time);
            case X -> new XFeed(client, url, rules(), getInt(SocialSettings.BACKFILL), time);
        };
    }

    private StreamRules rules() {
        return new StreamRules(
                "millrace:" + connectorName(),
                getString(SocialSettings.RULES)
                        .lines()
                        .map(String::strip)
                        .filter(rule -> !rule.isEmpty())
                        .toList());
    }

    /** Returns whether the network delivers the posts of a gap. */
    public boolean replays() {
        return network != Network.X || getInt(SocialSettings.BACKFILL) > 0;
    }

    public String connectorName() {
        return Objects.toString(originals().get("name"), "social");
    }

    public URI url() {
        return url;
    }

    Token token() {
        return token;
    }

    String topic() {
        return getString(SocialSettings.TOPIC);
    }

    MalformedMessages malformedMessages() {
        return SettingValues.choice(this, SocialSettings.MALFORMED, MalformedMessages.class);
    }

    String malformedTopic() {
        return getString(SocialSettings.MALFORMED_TOPIC);
    }

    long lookbackMs() {
        return getLong(SocialSettings.LOOKBACK);
    }

    long reconnectTimeoutMs() {
        long timeoutMs = getLong(SocialSettings.RECONNECT_TIMEOUT);
        return timeoutMs < 0 ? Long.MAX_VALUE : timeoutMs;
    }

    public int bufferBytesMax() {
        return getInt(SocialSettings.BUFFER_BYTES);
    }
}
