package dev.millrace.connector.social.source;

import java.time.Duration;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.NonEmptyString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.ValidString;

/** The names, defaults and descriptions of the settings. */
public final class SocialSettings {

    static final String NETWORK = "network";
    public static final String TOPIC = "topic";
    public static final String URL = "url";
    static final String TOKEN = "access.token";
    static final String LOOKBACK = "lookback.ms";
    static final String DIDS = "bluesky.dids";
    static final String TIMELINE = "mastodon.timeline";
    static final String RULES = "x.rules";
    static final String BACKFILL = "x.backfill.minutes";
    public static final String MALFORMED = "malformed.messages";
    static final String MALFORMED_TOPIC = "malformed.messages.topic";
    static final String READ_TIMEOUT = "read.timeout.ms";
    static final String RECONNECT_TIMEOUT = "reconnect.timeout.ms";
    static final String MESSAGE_LENGTH = "message.max.length";
    static final String BUFFER_BYTES = "buffer.max.bytes";

    private SocialSettings() {}

    public static ConfigDef definition() {
        var notNull = new ConfigDef.NonNullValidator();
        return new ConfigDef()
                .define(
                        NETWORK,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        ValidString.in("bluesky", "mastodon", "x"),
                        Importance.HIGH,
                        "The network to read: bluesky, mastodon or x.")
                .define(
                        TOPIC,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new NonEmptyString(),
                        Importance.HIGH,
                        "The topic for the posts.")
                .define(
                        URL,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.HIGH,
                        "The server's address. Required for Mastodon. Empty means " + Network.BLUESKY.defaultUrl
                                + " for Bluesky and " + Network.X.defaultUrl + " for X.")
                .define(
                        TOKEN,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.HIGH,
                        "For Mastodon, a user's access token with the scope read:statuses, and read:lists for a list. For X,"
                                + " the app's bearer token. Bluesky needs none.")
                .define(
                        LOOKBACK,
                        ConfigDef.Type.LONG,
                        0L,
                        Range.between(0, Duration.ofDays(365).toMillis()),
                        Importance.MEDIUM,
                        "How far in the past a connector without an offset begins, as far as the network replays posts.")
                .define(
                        DIDS,
                        ConfigDef.Type.LIST,
                        "",
                        notNull,
                        Importance.MEDIUM,
                        "The Bluesky accounts to read, as up to 10,000 DIDs. Empty means all accounts.")
                .define(
                        TIMELINE,
                        ConfigDef.Type.STRING,
                        "public",
                        notNull,
                        Importance.MEDIUM,
                        "The Mastodon timeline to read: public, local, remote, home, hashtag:NAME or list:ID.")
                .define(
                        RULES,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.MEDIUM,
                        "The rules of X's filtered stream, one per line. Other rules of the app stay and apply too.")
                .define(
                        BACKFILL,
                        ConfigDef.Type.INT,
                        0,
                        Range.between(0, 5),
                        Importance.MEDIUM,
                        "The most minutes that X replays after a gap, up to 5. Leave it at 0 unless your plan includes backfill.")
                .define(
                        MALFORMED,
                        ConfigDef.Type.STRING,
                        "skip",
                        ValidString.in("fail", "skip", "dead-letter"),
                        Importance.MEDIUM,
                        "At a malformed message, fail ends the task, skip counts it in the log, and dead-letter writes it to"
                                + " malformed.messages.topic.")
                .define(
                        MALFORMED_TOPIC,
                        ConfigDef.Type.STRING,
                        "",
                        notNull,
                        Importance.MEDIUM,
                        "The topic for malformed messages with dead-letter.")
                .define(
                        READ_TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.atLeast(100),
                        Importance.LOW,
                        "A connection without data or heartbeats for this long is replaced. X sends a heartbeat every"
                                + " 20 seconds.")
                .define(
                        RECONNECT_TIMEOUT,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.LOW,
                        "The task fails after this long without a working connection. With -1 it keeps trying.")
                .define(
                        MESSAGE_LENGTH,
                        ConfigDef.Type.INT,
                        1 << 20,
                        Range.between(1024, 16 << 20),
                        Importance.LOW,
                        "A longer message is malformed. Counts bytes in HTTP streams, and characters elsewhere.")
                .define(
                        BUFFER_BYTES,
                        ConfigDef.Type.INT,
                        16 << 20,
                        Range.atLeast(1),
                        Importance.LOW,
                        "The approximate memory for posts that wait for the worker. Reading pauses while it is full.");
    }
}
