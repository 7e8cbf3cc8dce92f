package dev.millrace.streams.config;

import dev.millrace.streams.evolution.StateOutline;
import dev.millrace.streams.kstream.TimestampExtractor;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.process.Defaults;
import dev.millrace.streams.process.FailurePolicy;
import dev.millrace.streams.process.FailureResponse;
import dev.millrace.streams.record.stored.StoredClasses;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * An application's settings, validated and typed. Names, meanings and defaults are Kafka Streams' unless stated otherwise.
 *
 * @param clientId the prefix of client names; null for one made of the application's id and the process's
 * @param commitIntervalMs by default 100 with exactly-once, else 30,000
 * @param purgeIntervalMs the time between deletions of committed records from repartition topics
 * @param replicationFactor of internal topics; -1 for the broker's default
 * @param given all settings as passed in, from which the clients' settings are made
 */
public record Settings(
        String applicationId,
        @Nullable String clientId,
        boolean exactlyOnce,
        int threads,
        long commitIntervalMs,
        long purgeIntervalMs,
        Path stateDir,
        short replicationFactor,
        long cacheBytes,
        long pollMs,
        long taskTimeoutMs,
        int bufferedRecordsPerPartition,
        boolean waitsForSlowInput,
        Defaults defaults,
        FailurePolicy failurePolicy,
        Map<String, Object> given) {

    /** Kept for programs built with the first version of the library. */
    public Settings(
            String applicationId,
            boolean exactlyOnce,
            int threads,
            long commitIntervalMs,
            Path stateDir,
            short replicationFactor,
            long cacheBytes,
            long pollMs,
            long taskTimeoutMs,
            int bufferedRecordsPerPartition,
            boolean waitsForSlowInput,
            Defaults defaults,
            FailurePolicy failurePolicy,
            Map<String, Object> given) {
        this(
                applicationId,
                null,
                exactlyOnce,
                threads,
                commitIntervalMs,
                PURGE_INTERVAL_DEFAULT_MS,
                stateDir,
                replicationFactor,
                cacheBytes,
                pollMs,
                taskTimeoutMs,
                bufferedRecordsPerPartition,
                waitsForSlowInput,
                defaults,
                failurePolicy,
                given);
    }

    public static final String APPLICATION_ID = "application.id";
    public static final String CLIENT_ID = "client.id";
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String PROCESSING_GUARANTEE = "processing.guarantee";
    public static final String AT_LEAST_ONCE = "at_least_once";
    public static final String EXACTLY_ONCE_V2 = "exactly_once_v2";
    public static final String NUM_STREAM_THREADS = "num.stream.threads";
    public static final String COMMIT_INTERVAL_MS = "commit.interval.ms";
    public static final String REPARTITION_PURGE_INTERVAL_MS = "repartition.purge.interval.ms";
    public static final String STATE_DIR = "state.dir";
    public static final String REPLICATION_FACTOR = "replication.factor";
    public static final String STATESTORE_CACHE_MAX_BYTES = "statestore.cache.max.bytes";
    public static final String FORMAT = "format";
    public static final String DEFAULT_KEY_SERDE = "default.key.serde";
    public static final String DEFAULT_VALUE_SERDE = "default.value.serde";
    public static final String DEFAULT_TIMESTAMP_EXTRACTOR = "default.timestamp.extractor";
    public static final String DESERIALIZATION_HANDLER = "deserialization.exception.handler";
    public static final String PROCESSING_HANDLER = "processing.exception.handler";
    public static final String PRODUCTION_HANDLER = "production.exception.handler";
    public static final String DEAD_LETTER_TOPIC = "errors.dead.letter.queue.topic.name";
    public static final String TOPICS_KEEP = StateOutline.KEEP_SETTING;
    public static final String TOPICS_DISCARD = StateOutline.DISCARD_SETTING;
    public static final String INPUT_TOPICS_WAIT_MS = "input.topics.wait.ms";
    /** Set by the topology of a query, and by no user. */
    public static final String QUERY_DIGEST = "query.digest";
    /** Set by the topology of a query that has ticks, and by no user. */
    public static final String QUERY_TICK_MS = "query.tick.ms";

    static final String POLL_MS = "poll.ms";
    static final String TASK_TIMEOUT_MS = "task.timeout.ms";
    static final String BUFFERED_RECORDS = "buffered.records.per.partition";
    static final String MAX_TASK_IDLE_MS = "max.task.idle.ms";

    private static final long EOS_COMMIT_INTERVAL_MS = 100;
    private static final long COMMIT_INTERVAL_DEFAULT_MS = 30_000;
    private static final long PURGE_INTERVAL_DEFAULT_MS = 30_000;
    private static final Pattern GROUP_NAME = Pattern.compile("[a-zA-Z0-9._-]{1,200}");

    private static final String UNSET = "";

    static final ConfigDef DEFINITION = StandbySettings.addTo(StateSettings.definition())
            .define(
                    APPLICATION_ID,
                    ConfigDef.Type.STRING,
                    Importance.HIGH,
                    "Names the consumer group, the internal topics and the local state.")
            .define(
                    CLIENT_ID,
                    ConfigDef.Type.STRING,
                    UNSET,
                    Importance.MEDIUM,
                    "Prefix of the names of Kafka clients. Default: made of the application's id and the process's.")
            .define(BOOTSTRAP_SERVERS, ConfigDef.Type.LIST, Importance.HIGH, "Addresses of brokers of the cluster.")
            .define(
                    PROCESSING_GUARANTEE,
                    ConfigDef.Type.STRING,
                    AT_LEAST_ONCE,
                    ValidString.in(AT_LEAST_ONCE, EXACTLY_ONCE_V2),
                    Importance.HIGH,
                    "`at_least_once` or `exactly_once_v2`.")
            .define(
                    NUM_STREAM_THREADS,
                    ConfigDef.Type.INT,
                    1,
                    Range.between(1, 1024),
                    Importance.MEDIUM,
                    "Number of threads of this instance.")
            .define(
                    COMMIT_INTERVAL_MS,
                    ConfigDef.Type.LONG,
                    -1L,
                    Importance.MEDIUM,
                    "Time between commits, in milliseconds; -1 for 100 with exactly-once and 30,000 without.")
            .define(
                    REPARTITION_PURGE_INTERVAL_MS,
                    ConfigDef.Type.LONG,
                    PURGE_INTERVAL_DEFAULT_MS,
                    Range.atLeast(0),
                    Importance.LOW,
                    "Time between deletions of committed records from repartition topics, in milliseconds.")
            .define(
                    STATE_DIR,
                    ConfigDef.Type.STRING,
                    Path.of(System.getProperty("java.io.tmpdir"), "millrace-streams")
                            .toString(),
                    Importance.MEDIUM,
                    "Folder for the local state and the identity of this process. An application needs the same folder at each start.")
            .define(
                    REPLICATION_FACTOR,
                    ConfigDef.Type.SHORT,
                    (short) -1,
                    Importance.MEDIUM,
                    "Replication factor of internal topics; -1 for the broker's default.")
            .define(
                    STATESTORE_CACHE_MAX_BYTES,
                    ConfigDef.Type.LONG,
                    10L * 1024 * 1024,
                    Range.atLeast(0),
                    Importance.MEDIUM,
                    "Bytes for updates that are combined before they go downstream; 0 to send each update.")
            .define(
                    FORMAT,
                    ConfigDef.Type.STRING,
                    "connect-json",
                    ConfigDef.ValidString.in(Format.names()),
                    Importance.MEDIUM,
                    "Format of output topics without a serde: avro, json, json-text-keys, or connect-json for JSON in Connect's envelope.")
            .define(
                    DEFAULT_KEY_SERDE,
                    ConfigDef.Type.CLASS,
                    null,
                    Importance.MEDIUM,
                    "Key serde of operators that set none.")
            .define(
                    DEFAULT_VALUE_SERDE,
                    ConfigDef.Type.CLASS,
                    null,
                    Importance.MEDIUM,
                    "Value serde of operators that set none.")
            .define(
                    DEFAULT_TIMESTAMP_EXTRACTOR,
                    ConfigDef.Type.CLASS,
                    null,
                    Importance.MEDIUM,
                    "Class that determines the event time of a record. Default: the record's timestamp.")
            .define(
                    DESERIALIZATION_HANDLER,
                    ConfigDef.Type.STRING,
                    "fail",
                    Importance.MEDIUM,
                    "Reaction to records that can't be read: `fail` or `log-and-continue`.")
            .define(
                    PROCESSING_HANDLER,
                    ConfigDef.Type.STRING,
                    "fail",
                    Importance.MEDIUM,
                    "Reaction to records that can't be processed: `fail` or `log-and-continue`.")
            .define(
                    PRODUCTION_HANDLER,
                    ConfigDef.Type.STRING,
                    "fail",
                    Importance.MEDIUM,
                    "Reaction to records that can't be written: `fail` or `log-and-continue`.")
            .define(
                    DEAD_LETTER_TOPIC,
                    ConfigDef.Type.STRING,
                    UNSET,
                    Importance.MEDIUM,
                    "Topic for the records that `log-and-continue` leaves out. Default: none.")
            .define(
                    TOPICS_KEEP,
                    ConfigDef.Type.LIST,
                    "",
                    Importance.LOW,
                    "Existing internal topics that a changed topology goes on with, each as `NEW:OLD`.")
            .define(
                    TOPICS_DISCARD,
                    ConfigDef.Type.LIST,
                    "",
                    Importance.LOW,
                    "Internal topics whose records a changed topology may leave behind.")
            .define(
                    POLL_MS,
                    ConfigDef.Type.LONG,
                    100L,
                    Range.atLeast(0),
                    Importance.LOW,
                    "Longest wait for input, in milliseconds.")
            .define(
                    TASK_TIMEOUT_MS,
                    ConfigDef.Type.LONG,
                    300_000L,
                    Range.atLeast(0),
                    Importance.MEDIUM,
                    "Longest wait for the brokers at the start, in milliseconds.")
            .define(
                    INPUT_TOPICS_WAIT_MS,
                    ConfigDef.Type.LONG,
                    -1L,
                    Importance.MEDIUM,
                    "Longest wait for missing input topics, at the start or later, in milliseconds; -1 for `task.timeout.ms`.")
            .define(
                    BUFFERED_RECORDS,
                    ConfigDef.Type.INT,
                    1000,
                    Range.atLeast(1),
                    Importance.LOW,
                    "Number of buffered records per partition at which fetching pauses.")
            .define(
                    MAX_TASK_IDLE_MS,
                    ConfigDef.Type.LONG,
                    0L,
                    Importance.MEDIUM,
                    "Extra wait for records of an empty partition, so that partitions are merged by event time, in milliseconds; -1 not to wait at all.");

    /** Returns the definitions of all settings except those of the Kafka clients. */
    public static ConfigDef definition() {
        return new ConfigDef(DEFINITION);
    }

    /**
     * Parses and checks the settings.
     *
     * @throws ConfigException for a missing, wrong or unknown setting, in one line that names it
     */
    public static Settings parse(Map<String, ?> settings) {
        Map<String, Object> given = KnownKeys.renamed(settings);
        KnownKeys.requireKnown(given.keySet());
        AbstractConfig config = new AbstractConfig(DEFINITION, given, false);
        String applicationId = config.getString(APPLICATION_ID);
        if (!GROUP_NAME.matcher(applicationId).matches()) {
            throw new ConfigException(
                    APPLICATION_ID,
                    applicationId,
                    "1 to 200 letters, digits, '.', '_' or '-', because topics are named after it");
        }
        boolean exactlyOnce = config.getString(PROCESSING_GUARANTEE).equals(EXACTLY_ONCE_V2);
        long commitIntervalMs = config.getLong(COMMIT_INTERVAL_MS);
        if (commitIntervalMs < 0) {
            commitIntervalMs = exactlyOnce ? EOS_COMMIT_INTERVAL_MS : COMMIT_INTERVAL_DEFAULT_MS;
        }
        String clientId = config.getString(CLIENT_ID);
        return new Settings(
                applicationId,
                clientId.isEmpty() ? null : clientId,
                exactlyOnce,
                config.getInt(NUM_STREAM_THREADS),
                commitIntervalMs,
                config.getLong(REPARTITION_PURGE_INTERVAL_MS),
                Path.of(config.getString(STATE_DIR)),
                config.getShort(REPLICATION_FACTOR),
                config.getLong(STATESTORE_CACHE_MAX_BYTES),
                config.getLong(POLL_MS),
                config.getLong(TASK_TIMEOUT_MS),
                config.getInt(BUFFERED_RECORDS),
                config.getLong(MAX_TASK_IDLE_MS) >= 0,
                defaults(config, KnownKeys.forSerdes(given)),
                failurePolicy(config),
                given);
    }

    /** Returns a setting that is a list; empty if it is not given. */
    public List<String> list(String key) {
        return ((List<?>) ConfigDef.parseType(key, given.getOrDefault(key, ""), ConfigDef.Type.LIST))
                .stream().map(String::valueOf).toList();
    }

    /** Returns the outline of an application with these settings and topics. */
    public StateOutline stateOutline(TopicLayout topics) {
        StateOutline outline = StateOutline.of(applicationId(), topics, list(TOPICS_KEEP), list(TOPICS_DISCARD));
        return given.get(QUERY_DIGEST) instanceof String digest ? outline.ofQuery(digest) : outline;
    }

    /** Returns how long a task waits for an empty partition of which the broker has no more records. */
    public long taskIdleMsMax() {
        return Long.parseLong(given.getOrDefault(MAX_TASK_IDLE_MS, 0).toString().trim());
    }

    /** Returns how long the application waits for missing input topics. */
    public long inputTopicsWaitMs() {
        long waitMs = (Long) ConfigDef.parseType(
                INPUT_TOPICS_WAIT_MS, given.getOrDefault(INPUT_TOPICS_WAIT_MS, -1L), ConfigDef.Type.LONG);
        return waitMs < 0 ? taskTimeoutMs : waitMs;
    }

    /** Returns the settings for internal topics, which have the prefix {@code topic.}. */
    public Map<String, String> topicConfig() {
        var result = new HashMap<String, String>();
        given.forEach((key, value) -> {
            if (key.startsWith(KnownKeys.TOPIC_PREFIX)) {
                result.put(key.substring(KnownKeys.TOPIC_PREFIX.length()), String.valueOf(value));
            }
        });
        return result;
    }

    private static Defaults defaults(AbstractConfig config, Map<String, ?> given) {
        TimestampExtractor extractor = instance(config, DEFAULT_TIMESTAMP_EXTRACTOR, TimestampExtractor.class);
        Serde<?> keys = instance(config, DEFAULT_KEY_SERDE, Serde.class);
        Serde<?> values = instance(config, DEFAULT_VALUE_SERDE, Serde.class);
        if (keys != null) {
            keys.configure(given, true);
        }
        if (values != null) {
            values.configure(given, false);
        }
        return new Defaults(
                keys,
                values,
                extractor != null ? extractor : TimestampExtractor.RECORD_TIME,
                StoredClasses.ofCaller(),
                new TopicFormat(Format.named(config.getString(FORMAT)), given));
    }

    private static <T> @Nullable T instance(AbstractConfig config, String key, Class<T> type) {
        Class<?> given = config.getClass(key);
        if (given == null) {
            return null;
        }
        if (!type.isAssignableFrom(given)) {
            throw new ConfigException(key, given.getName(), "the class must be a " + type.getName());
        }
        return type.cast(Utils.newInstance(given));
    }

    private static FailurePolicy failurePolicy(AbstractConfig config) {
        String topic = config.getString(DEAD_LETTER_TOPIC);
        return new FailurePolicy(
                response(config, DESERIALIZATION_HANDLER),
                response(config, PROCESSING_HANDLER),
                response(config, PRODUCTION_HANDLER),
                topic.isEmpty() ? null : topic,
                config.getString(APPLICATION_ID));
    }

    /** Parses a reaction. Accepts the names of Kafka Streams' handler classes with the same meaning. */
    private static FailureResponse response(AbstractConfig config, String key) {
        String given = config.getString(key);
        String simple = given.substring(given.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        if (Set.of("continue", "log-and-continue").contains(simple) || simple.startsWith("logandcontinue")) {
            return FailureResponse.CONTINUE;
        }
        if (Set.of("fail", "log-and-fail").contains(simple)
                || simple.startsWith("logandfail")
                || simple.equals("defaultproductionexceptionhandler")) {
            return FailureResponse.FAIL;
        }
        throw new ConfigException(key, given, "known are 'fail' and 'log-and-continue'");
    }
}
