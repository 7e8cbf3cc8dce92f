package dev.millrace.schemas.client;

import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;
import static org.apache.kafka.common.config.ConfigDef.Range.between;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;

/** The settings of a registry's client, with Confluent's names and defaults. */
public class RegistryConfig extends AbstractConfig {

    public static final String URL = "schema.registry.url";
    public static final String AUTO_REGISTER = "auto.register.schemas";
    public static final String USE_LATEST = "use.latest.version";
    public static final String LATEST_STRICT = "latest.compatibility.strict";
    public static final String USE_ID = "use.schema.id";
    public static final String ID_STRICT = "id.compatibility.strict";
    public static final String NORMALIZE = "normalize.schemas";
    public static final String KEY_STRATEGY = "key.subject.name.strategy";
    public static final String VALUE_STRATEGY = "value.subject.name.strategy";
    public static final String BASIC_SOURCE = "basic.auth.credentials.source";
    public static final String BEARER_SOURCE = "bearer.auth.credentials.source";
    public static final String CLIENT_PREFIX = "schema.registry.";

    /** The value of {@link #BASIC_SOURCE} for the password in {@code sasl.jaas.config}. */
    public static final String SASL_INHERIT = "SASL_INHERIT";

    /** The value of {@link #BEARER_SOURCE} for the token of an OAUTHBEARER login. */
    public static final String SASL_OAUTHBEARER_INHERIT = "SASL_OAUTHBEARER_INHERIT";

    static final String USER_INFO = "basic.auth.user.info";
    static final String OLD_USER_INFO = "schema.registry.basic.auth.user.info";
    static final String BEARER_TOKEN = "bearer.auth.token";
    static final String CONNECT_TIMEOUT_MS = "http.connect.timeout.ms";
    static final String READ_TIMEOUT_MS = "http.read.timeout.ms";
    static final String RETRIES = "max.retries";
    static final String RETRY_WAIT_MS = "retries.wait.ms";
    static final String RETRY_WAIT_MS_MAX = "retries.max.wait.ms";
    static final String PROXY_HOST = "proxy.host";
    static final String PROXY_PORT = "proxy.port";
    static final String HEADER_PREFIX = "request.header.";

    private static final Pattern ACCESS =
            Pattern.compile("(basic\\.auth|bearer\\.auth|schema\\.registry(?!\\.url$))\\..*");

    /** Confluent's settings that would change the result, each with the ending of the one value that changes nothing. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "use.schema.guid", "",
            "use.latest.with.metadata", "",
            "rule.executors", "",
            "validation.rules.execution", "DISABLED",
            "schema.reflection", "false",
            "latest.cache.ttl.sec", "-1",
            "context.name.strategy", "NullContextNameStrategy",
            "key.schema.id.serializer", "PrefixSchemaIdSerializer",
            "value.schema.id.serializer", "PrefixSchemaIdSerializer");

    public RegistryConfig(Map<String, ?> settings) {
        this(definition(), settings);
    }

    /** Reads settings by a definition that extends {@link #definition()}. */
    public RegistryConfig(ConfigDef definition, Map<String, ?> settings) {
        // The log would show the password of a URL.
        super(definition, settings, false);
        UNSUPPORTED.forEach((name, harmless) -> {
            Object given = settings.get(name);
            String text = given == null ? "" : given.toString().strip();
            if (!text.isEmpty() && (harmless.isEmpty() || !text.endsWith(harmless))) {
                throw new ConfigException(name + " is not supported: remove the setting");
            }
        });
    }

    /** Returns a new definition, which the caller may extend. */
    public static ConfigDef definition() {
        String topicName = SubjectNameStrategy.TOPIC.className();
        ConfigDef.Validator strategy = (name, value) -> SubjectNameStrategy.of(name, String.valueOf(value));
        ConfigDef definition = new ConfigDef()
                .define(
                        URL,
                        ConfigDef.Type.LIST,
                        ConfigDef.NO_DEFAULT_VALUE,
                        RegistryConfig::checkUrls,
                        HIGH,
                        "The URLs of the schema registry. They are tried in turn.")
                .define(AUTO_REGISTER, ConfigDef.Type.BOOLEAN, true, MEDIUM, "Whether a writer registers its schema.")
                .define(
                        USE_LATEST,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        LOW,
                        "Whether to use the subject's latest version. Writers also need auto.register.schemas=false.")
                .define(
                        LATEST_STRICT,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        LOW,
                        "Whether the latest version must be able to read the record's own schema.")
                .define(
                        USE_ID,
                        ConfigDef.Type.INT,
                        -1,
                        atLeast(-1),
                        LOW,
                        "The id of the schema to write with, or -1. Needs auto.register.schemas=false.")
                .define(
                        ID_STRICT,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        LOW,
                        "Whether the schema of use.schema.id must be able to read the record's own schema.")
                .define(
                        NORMALIZE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        LOW,
                        "Whether the registry normalizes a schema before it compares.")
                .define(
                        KEY_STRATEGY,
                        ConfigDef.Type.STRING,
                        topicName,
                        strategy,
                        MEDIUM,
                        "Names the subject of keys: TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.")
                .define(
                        VALUE_STRATEGY,
                        ConfigDef.Type.STRING,
                        topicName,
                        strategy,
                        MEDIUM,
                        "Names the subject of values: TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.")
                .define(
                        BASIC_SOURCE,
                        ConfigDef.Type.STRING,
                        "URL",
                        ValidString.in("URL", "USER_INFO", SASL_INHERIT),
                        MEDIUM,
                        "Where the login is: in the URL, in basic.auth.user.info, or in sasl.jaas.config.")
                .define(USER_INFO, ConfigDef.Type.PASSWORD, "", MEDIUM, "The login, as USER:PASSWORD.")
                .define(OLD_USER_INFO, ConfigDef.Type.PASSWORD, "", LOW, "An older name of basic.auth.user.info.")
                .define(
                        BEARER_SOURCE,
                        ConfigDef.Type.STRING,
                        "STATIC_TOKEN",
                        ValidString.in("STATIC_TOKEN", SASL_OAUTHBEARER_INHERIT),
                        LOW,
                        "Where the bearer token is: in bearer.auth.token, or with the OAUTHBEARER login of sasl.*.")
                .define(BEARER_TOKEN, ConfigDef.Type.PASSWORD, "", MEDIUM, "A token to send instead of a login.")
                .define(
                        CONNECT_TIMEOUT_MS,
                        ConfigDef.Type.INT,
                        60_000,
                        atLeast(0),
                        LOW,
                        "How long to wait for a connection.")
                .define(READ_TIMEOUT_MS, ConfigDef.Type.INT, 60_000, atLeast(0), LOW, "How long to wait for an answer.")
                .define(
                        RETRIES,
                        ConfigDef.Type.INT,
                        3,
                        atLeast(0),
                        LOW,
                        "How often a request is repeated when no URL answers.")
                .define(
                        RETRY_WAIT_MS,
                        ConfigDef.Type.INT,
                        1_000,
                        atLeast(0),
                        LOW,
                        "The longest pause before the first retry. It doubles with each retry.")
                .define(
                        RETRY_WAIT_MS_MAX,
                        ConfigDef.Type.INT,
                        20_000,
                        atLeast(0),
                        LOW,
                        "The longest pause before any retry.")
                .define(PROXY_HOST, ConfigDef.Type.STRING, "", LOW, "The host of an HTTP proxy.")
                .define(PROXY_PORT, ConfigDef.Type.INT, -1, between(-1, 65_535), LOW, "The port of the HTTP proxy.");
        definition.embed(CLIENT_PREFIX, "TLS", 0, new ConfigDef().withClientSslSupport());
        return definition;
    }

    /** Returns the login and the TLS settings for a registry among any settings, with those of SASL if the login inherits them. */
    public static <V> Map<String, V> accessSettings(Map<String, V> settings) {
        boolean inherits = SASL_INHERIT.equals(settings.get(BASIC_SOURCE))
                || SASL_OAUTHBEARER_INHERIT.equals(settings.get(BEARER_SOURCE));
        Map<String, V> access = new HashMap<>(settings);
        access.keySet().removeIf(name -> !ACCESS.matcher(name).matches() && !(inherits && name.startsWith("sasl.")));
        return access;
    }

    /** Returns whether the settings have a login for the registry alone. */
    public static boolean hasOwnLogin(Map<String, ?> settings) {
        return Stream.of(USER_INFO, OLD_USER_INFO, BEARER_TOKEN).anyMatch(settings::containsKey)
                || String.valueOf(settings.get(URL)).contains("@");
    }

    /** Returns the registry that the settings name. Makes no request. */
    public final Registry registry() {
        List<String> urls = getList(URL);
        return urls.get(0).startsWith(MemoryRegistry.SCHEME)
                ? MemoryRegistry.named(urls.get(0).substring(MemoryRegistry.SCHEME.length()))
                : new HttpRegistry(new HttpTransport(this));
    }

    private static void checkUrls(String name, Object value) {
        if (!(value instanceof List<?> urls) || urls.isEmpty()) {
            throw new ConfigException(name + " is empty: set it to the registry's URL, such as http://localhost:8083");
        }
        if (urls.size() > 1 || !urls.get(0).toString().startsWith(MemoryRegistry.SCHEME)) {
            urls.forEach(url -> RegistryUrl.parse(url.toString()));
        }
    }
}
