package dev.millrace.server.config;

import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.server.UserError;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a process. Broker settings have Kafka's names, those of the Connect worker have Kafka Connect's with the
 * prefix {@value #CONNECT_PREFIX}, and those of the process itself are constants here. Immutable.
 */
public final class ServerConfig {

    /** The address of the REST API. */
    public static final String HTTP_LISTENERS = "http.listeners";

    /** Further host names by which HTTP clients, and web pages of which, may call this process. */
    public static final String HTTP_ALLOWED_HOSTS = "http.allowed.hosts";

    /** Whether HTTP clients must log in. */
    public static final String HTTP_LOGINS_ENABLE = "http.logins.enable";

    public static final String HTTP_LOGINS_RECHECK_MS = "http.logins.recheck.ms";
    public static final String HTTP_SESSION_IDLE_TIMEOUT_MS = "http.session.idle.timeout.ms";
    public static final String HTTP_SESSION_MAX_AGE_MS = "http.session.max.age.ms";

    /** The clients that the console answers. */
    public static final String CONSOLE_ACCESS = "console.access";

    /** Kafka's own key, with the additional roles {@code connect} and {@code schemas}. */
    public static final String PROCESS_ROLES = "process.roles";

    /** The cluster of the Connect worker and the schema registry, for a process without a broker. */
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";

    /** Someone else's schema registry, which takes the place of the process's own. */
    public static final String SCHEMA_REGISTRY_URL = "schema.registry.url";

    /** The topic of the process's own schema registry. */
    public static final String SCHEMAS_TOPIC = "schemas.topic";

    /** A further address that serves the schema registry alone. */
    public static final String SCHEMAS_LISTENERS = "schemas.listeners";

    /** The file with the users and ACLs of a new cluster: see {@link FirstUsers}. */
    public static final String FIRST_USERS_FILE = "first.users.file";

    /** The file for refused logins and requests. */
    public static final String AUDIT_LOG_FILE = "audit.log.file";

    /** The prefix of settings for the Connect worker. */
    public static final String CONNECT_PREFIX = "connect.";

    private static final ConfigDef DEFINITION = new ConfigDef()
            .define(
                    PROCESS_ROLES,
                    ConfigDef.Type.LIST,
                    "broker,controller,connect",
                    ConfigDef.Importance.HIGH,
                    "Parts of the process: `broker`, `controller`, `connect` for connectors, their REST API and the"
                            + " schema registry, and `schemas` for the registry alone. In a cluster the default is `broker,controller`.")
            .define(
                    BOOTSTRAP_SERVERS,
                    ConfigDef.Type.LIST,
                    null,
                    ConfigDef.Importance.HIGH,
                    "Addresses of the cluster that connectors and the schema registry work on, for a process without a broker.")
            .define(
                    HTTP_LISTENERS,
                    ConfigDef.Type.STRING,
                    "http://127.0.0.1:" + HttpListener.WORKER_PORT,
                    ConfigDef.Importance.HIGH,
                    "Address of the REST API, the schema registry, the console and `/metrics`. A node without `connect` and"
                            + " `schemas` listens only if the port is not 8083. `https://` takes its certificate from `listeners.https.ssl.*`, or else `ssl.*`.")
            .define(
                    HTTP_ALLOWED_HOSTS,
                    ConfigDef.Type.LIST,
                    "",
                    ConfigDef.Importance.MEDIUM,
                    "Further host names by which clients may call the REST API, and whose web pages may use it;"
                            + " `*` for all.")
            .define(
                    HTTP_LOGINS_ENABLE,
                    ConfigDef.Type.BOOLEAN,
                    null,
                    ConfigDef.Importance.HIGH,
                    "Whether HTTP clients must log in as users of the cluster. Default: if the process's own broker or"
                            + " controller has SASL, requires client certificates or has an authorizer.")
            .define(
                    HTTP_LOGINS_RECHECK_MS,
                    ConfigDef.Type.LONG,
                    10_000L,
                    ConfigDef.Importance.LOW,
                    "Time until a changed password, a deleted user or a changed role takes effect on HTTP.")
            .define(
                    HTTP_SESSION_IDLE_TIMEOUT_MS,
                    ConfigDef.Type.LONG,
                    1_800_000L,
                    ConfigDef.Importance.LOW,
                    "Time without the user's input after which a session of the console ends.")
            .define(
                    HTTP_SESSION_MAX_AGE_MS,
                    ConfigDef.Type.LONG,
                    43_200_000L,
                    ConfigDef.Importance.LOW,
                    "Time after its login at which a session of the console ends.")
            .define(
                    CONSOLE_ACCESS,
                    ConfigDef.Type.STRING,
                    null,
                    ConfigDef.Importance.MEDIUM,
                    "Clients of the console: `loopback` for this machine, `open` for all that reach"
                            + " `http.listeners`, or `off`. Default: `open` with logins, else `loopback`.")
            .define(
                    SCHEMA_REGISTRY_URL,
                    ConfigDef.Type.STRING,
                    null,
                    ConfigDef.Importance.MEDIUM,
                    "Address of another schema registry for connectors and jobs. It turns off the process's own.")
            .define(
                    SCHEMAS_TOPIC,
                    ConfigDef.Type.STRING,
                    "_schemas",
                    ConfigDef.Importance.MEDIUM,
                    "Topic that stores the schemas.")
            .define(
                    SCHEMAS_LISTENERS,
                    ConfigDef.Type.STRING,
                    null,
                    ConfigDef.Importance.MEDIUM,
                    "A further address that serves only the schema registry, such as `http://0.0.0.0:8081`.")
            .define(
                    FIRST_USERS_FILE,
                    ConfigDef.Type.STRING,
                    null,
                    ConfigDef.Importance.MEDIUM,
                    "JSON file with the SCRAM users and ACLs that a broker stores once, in a cluster that has none.")
            .define(
                    AUDIT_LOG_FILE,
                    ConfigDef.Type.STRING,
                    null,
                    ConfigDef.Importance.MEDIUM,
                    "File for refused logins and requests, or `stderr`. The default is `audit.log` in the first of `log.dirs`; without a broker or controller, `stderr`.");

    private static final Map<String, String> DEFAULTS = defaults();

    private static final Set<String> NOT_OF_THE_BROKER = Set.of(
            HTTP_LISTENERS,
            HTTP_ALLOWED_HOSTS,
            HTTP_LOGINS_ENABLE,
            HTTP_LOGINS_RECHECK_MS,
            HTTP_SESSION_IDLE_TIMEOUT_MS,
            HTTP_SESSION_MAX_AGE_MS,
            CONSOLE_ACCESS,
            BOOTSTRAP_SERVERS,
            SCHEMA_REGISTRY_URL,
            FIRST_USERS_FILE,
            AUDIT_LOG_FILE,
            SCHEMAS_TOPIC,
            SCHEMAS_LISTENERS);

    /**
     * Defaults without a settings file. Such a server is a single developer's, whose consumer groups need not wait for more
     * members.
     */
    private static final Map<String, String> WITHOUT_FILE = Map.of("group.initial.rebalance.delay.ms", "0");

    private final SmallRyeConfig source;
    private final Set<Role> roles;

    private ServerConfig(SmallRyeConfig source) {
        this.source = source;
        this.roles = Role.parse(source.getConfigValue(PROCESS_ROLES).getValue());
    }

    /**
     * Loads settings, and resolves their references to config providers.
     *
     * @param file a properties file, such as Apache Kafka's server.properties or connect-distributed.properties; null for none
     * @param overrides {@code key=value}, which override the file
     * @throws UserError when the file can't be read or an override has another form
     */
    public static ServerConfig load(@Nullable Path file, List<String> overrides) {
        Map<String, String> settings = file == null ? WITHOUT_FILE : read(file);
        Map<String, String> overriding = parseOverrides(overrides);
        return WorkerFile.is(settings)
                ? resolved(WorkerFile.toServerSettings(settings), WorkerFile.toServerOverrides(overriding))
                : resolved(settings, overriding);
    }

    private static ServerConfig resolved(Map<String, String> settings, Map<String, String> overrides) {
        Map<String, String> written = new LinkedHashMap<>(settings);
        written.putAll(overrides);
        Map<String, String> all = ServerReferences.resolve(written);
        TokenSources.allow(all);
        return of(all, Map.of());
    }

    /** Replaces {@code ${config.dir}}, so that a folder with settings and certificates works wherever it is. */
    private static Map<String, String> read(Path file) {
        Map<String, String> settings = PropertiesFile.read(file);
        String folder = String.valueOf(file.toAbsolutePath().getParent());
        settings.replaceAll((key, value) -> value.replace("${config.dir}", folder));
        return settings;
    }

    /**
     * Parses overrides.
     *
     * @param overrides {@code key=value} each
     * @throws UserError when one has another form
     */
    public static Map<String, String> parseOverrides(List<String> overrides) {
        Map<String, String> overriding = new LinkedHashMap<>();
        for (String override : overrides) {
            int equals = override.indexOf('=');
            if (equals <= 0) {
                throw new UserError("--override " + override + ": expected key=value");
            }
            overriding.put(
                    override.substring(0, equals).strip(),
                    override.substring(equals + 1).strip());
        }
        return overriding;
    }

    /** Returns the definitions of the process's own settings. */
    public static ConfigDef definition() {
        return new ConfigDef(DEFINITION);
    }

    private static Map<String, String> defaults() {
        Map<String, String> defaults = new LinkedHashMap<>();
        for (ConfigDef.ConfigKey key : DEFINITION.configKeys().values()) {
            Object value = key.defaultValue;
            if (value != null && !value.toString().isEmpty() && !value.equals(List.of())) {
                defaults.put(key.name, ConfigDef.convertToString(value, key.type));
            }
        }
        return defaults;
    }

    /** Returns the settings for a server that another part of the program starts. */
    public static ServerConfig of(Map<String, String> settings, Map<String, String> overrides) {
        return new ServerConfig(new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(DEFAULTS, "defaults", 0))
                .withSources(new PropertiesConfigSource(settings, "file", 200))
                .withSources(new PropertiesConfigSource(overrides, "--override", 300))
                .build());
    }

    /** Returns whether the file or an override names the roles. */
    public boolean setsRoles() {
        return source.getConfigValue(PROCESS_ROLES).getConfigSourceOrdinal() > 0;
    }

    /** Returns these settings with other roles. */
    public ServerConfig withRoles(String names) {
        Map<String, String> all = new LinkedHashMap<>();
        source.getPropertyNames().forEach(key -> all.put(key, raw(key)));
        return of(all, Map.of(PROCESS_ROLES, names));
    }

    public Set<Role> roles() {
        return roles;
    }

    public boolean has(Role role) {
        return roles.contains(role);
    }

    /** Returns whether the process has a broker or a controller. */
    public boolean hasNode() {
        return has(Role.BROKER) || has(Role.CONTROLLER);
    }

    /** Returns the settings of the broker: all that belong to no other part. */
    public Map<String, String> broker() {
        Map<String, String> broker = new LinkedHashMap<>();
        for (String key : source.getPropertyNames()) {
            if (!key.startsWith(CONNECT_PREFIX)
                    && !key.startsWith(HttpsSettings.PREFIX)
                    && !NOT_OF_THE_BROKER.contains(key)) {
                broker.put(key, raw(key));
            }
        }
        return broker;
    }

    /** Returns the settings of the worker that lack their prefix, in a process where no broker would refuse them. */
    public List<String> workerKeysWithoutPrefix() {
        if (!has(Role.CONNECT) || has(Role.BROKER) || has(Role.CONTROLLER)) {
            return List.of();
        }
        return broker().keySet().stream()
                .filter(WorkerConfig.definition().names()::contains)
                .toList();
    }

    /** Returns the settings of the Connect worker, without the prefix. */
    public Map<String, String> connect() {
        return withPrefix(CONNECT_PREFIX);
    }

    /** Returns the topics in which the worker and the schema registry keep their state. */
    public Set<String> ownTopics() {
        Map<String, Object> worker = new HashMap<>(WorkerConfig.definition().defaultValues());
        worker.putAll(connect());
        Set<String> topics = new HashSet<>(Set.of(raw(SCHEMAS_TOPIC)));
        for (String key : List.of(WorkerConfig.CONFIG_TOPIC, WorkerConfig.OFFSET_TOPIC, WorkerConfig.STATUS_TOPIC)) {
            topics.add(String.valueOf(worker.get(key)));
        }
        return topics;
    }

    /** Returns the settings that start with the prefix, without it. */
    Map<String, String> withPrefix(String prefix) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String key : source.getPropertyNames()) {
            if (key.startsWith(prefix)) {
                settings.put(key.substring(prefix.length()), raw(key));
            }
        }
        return settings;
    }

    /** Returns the addresses of the configured cluster, or null. */
    public @Nullable String bootstrapServers() {
        return source.getConfigValue(BOOTSTRAP_SERVERS).getValue();
    }

    /** Returns the file with the first users and ACLs, or null. */
    public @Nullable Path firstUsersFile() {
        String file = raw(FIRST_USERS_FILE);
        return file.isEmpty() ? null : Path.of(file);
    }

    /** Returns the address of the REST API. */
    public String httpListeners() {
        return raw(HTTP_LISTENERS);
    }

    /**
     * Returns {@value #HTTP_LOGINS_ENABLE}; empty when it is not set.
     *
     * @throws UserError when it is neither true nor false
     */
    public Optional<Boolean> httpLogins() {
        String value = raw(HTTP_LOGINS_ENABLE).strip();
        if (!value.matches("(?i)|true|false")) {
            throw new UserError(HTTP_LOGINS_ENABLE + " is '" + value + "': set it to true or false");
        }
        return value.isEmpty() ? Optional.empty() : Optional.of(Boolean.parseBoolean(value));
    }

    /** Returns {@value #AUDIT_LOG_FILE} as it was typed; empty for none. */
    public String auditLogFile() {
        return raw(AUDIT_LOG_FILE).strip();
    }

    /** Returns host names separated by commas; see {@link AllowedHosts}. */
    public String httpAllowedHosts() {
        return raw(HTTP_ALLOWED_HOSTS);
    }

    /** Returns the passwords and keys among the settings. */
    public Set<String> secrets() {
        Map<String, String> all = new LinkedHashMap<>();
        source.getPropertyNames().forEach(key -> all.put(key, raw(key)));
        return LiteralSecrets.BY_NAME.in(all);
    }

    /** Returns all settings, for injection by key. */
    public SmallRyeConfig source() {
        return source;
    }

    /** Returns the value as it was typed; empty for none. */
    String raw(String key) {
        String value = source.getConfigValue(key).getValue();
        return value == null ? "" : value;
    }
}
