package dev.millrace.cli.access;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The address of a cluster with the client settings that the user has given for it. Their secrets are hidden in the log and in
 * errors. Immutable.
 */
public final class BrokerAccess {

    /** Settings that each client gets from its purpose. A file that other tools share may have them. */
    private static final Pattern OF_ONE_CLIENT = Pattern.compile("(bootstrap|group)\\..*|(client|transactional)\\.id"
            + "|(key|value)\\.(de)?serializer|enable\\.auto\\.commit|auto\\.offset\\.reset|isolation\\.level"
            + "|allow\\.auto\\.create\\.topics");

    /** Leaves time to try other brokers when one is silent. */
    private static final int ATTEMPTS = 5;

    private final String bootstrapServers;
    private final Map<String, String> settings;

    private BrokerAccess(String bootstrapServers, Map<String, String> settings) {
        this.bootstrapServers = bootstrapServers;
        this.settings = Map.copyOf(settings);
    }

    public static BrokerAccess of(String bootstrapServers) {
        return new BrokerAccess(bootstrapServers, Map.of());
    }

    /** Returns this access with further settings, which override the present ones. */
    public BrokerAccess with(Map<String, String> further) {
        KnownSecrets.OF_PROCESS.add(KnownSecrets.Use.RUNNING, LiteralSecrets.BY_NAME.in(further));
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(further);
        all.keySet().removeIf(OF_ONE_CLIENT.asMatchPredicate());
        return new BrokerAccess(bootstrapServers, all);
    }

    public String bootstrapServers() {
        return bootstrapServers;
    }

    /** Returns the settings without the address. Pass them only to a client whose address this access {@link #covers}. */
    public Map<String, String> settings() {
        return settings;
    }

    /** Returns whether all these addresses are among those for which the settings were given. */
    public boolean covers(String servers) {
        return addresses(bootstrapServers).containsAll(addresses(servers));
    }

    /**
     * Checks a setting that would lead clients with these settings elsewhere.
     *
     * @throws UserError when there are settings and the address is another cluster's
     */
    public void requireOwn(String setting, @Nullable String servers) {
        if (servers != null && !settings.isEmpty() && !covers(servers)) {
            throw new UserError("--command-config has the settings for " + bootstrapServers + ", not for " + servers
                    + ": remove " + setting);
        }
    }

    private static List<String> addresses(String servers) {
        return ConnectorDefinition.list(servers.toLowerCase(Locale.ROOT));
    }

    /** Returns the config of a client, in which the client's own settings have the last word. */
    public Map<String, Object> config(Map<String, ?> own) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        config.putAll(own);
        config.put(BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        return config;
    }

    /**
     * Creates the first client of a command.
     *
     * @throws UserError for an address or a setting that can't work
     */
    public Admin admin(Map<String, ?> own) {
        // Without TLS, a client takes a broker's TLS alert for the size of a response, and allocates 350 MB for it.
        if (!usesTls() && ListenerProbe.speaksTls(addresses(bootstrapServers))) {
            throw new UserError(mismatch(ListenerProbe.Security.TLS).orElseThrow());
        }
        try {
            return Admin.create(config(own));
        } catch (KafkaException e) {
            throw new UserError(unusable(e)); // Without the cause, which may quote a password.
        }
    }

    /**
     * Creates the first client of a command, with a timeout for each attempt.
     *
     * @throws UserError for an address or a setting that can't work
     */
    public ClusterClient client(int requestTimeoutMs) {
        String answering = usesTls() ? bootstrapServers : ListenerProbe.withoutSilent(bootstrapServers);
        Admin admin = new BrokerAccess(answering, settings)
                .admin(Map.of(
                        AdminClientConfig.METADATA_MAX_AGE_CONFIG,
                        ClusterClient.METADATA_AGE_MS_MAX,
                        AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                        requestTimeoutMs,
                        AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                        (long) requestTimeoutMs,
                        AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                        ATTEMPTS * requestTimeoutMs));
        return new ClusterClient(admin, bootstrapServers, this::refusal, Duration.ofMillis(2L * requestTimeoutMs));
    }

    private String unusable(KafkaException error) {
        String message = String.valueOf(rootCause(error).getMessage());
        if (message.contains("bootstrap")) {
            return "--bootstrap-servers " + bootstrapServers + ": " + message
                    + "; expected HOST:PORT, several separated by commas";
        }
        return unusableSettings(error);
    }

    private static Throwable rootCause(KafkaException error) {
        Throwable cause = error;
        while (cause.getCause() instanceof RuntimeException inner) {
            cause = inner;
        }
        return cause;
    }

    static String unusableSettings(KafkaException error) {
        Throwable cause = rootCause(error);
        String message = String.valueOf(cause.getMessage());
        if (message.contains("JAAS")) {
            return "sasl.jaas.config is missing or malformed: expected MODULE required username=\"NAME\""
                    + " password=\"PASSWORD\";";
        }
        Throwable detail = cause.getCause();
        return "the client settings can't be used: " + message + (detail == null ? "" : ": " + detail.getMessage());
    }

    /** Returns a line for a failed request if the cluster has refused the connection for its security. */
    public Optional<String> refusal(Throwable failure) {
        if (failure instanceof SslAuthenticationException) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            return Optional.of("the TLS handshake with " + bootstrapServers + " has failed (" + cause.getMessage()
                    + "): check ssl.truststore.*, ssl.keystore.* and the host name in the address");
        }
        if (failure instanceof IllegalSaslStateException) {
            return Optional.of(advice("take no login", usesTls() ? "SSL" : "PLAINTEXT"));
        }
        if (failure instanceof AuthenticationException) {
            return Optional.of("the brokers on " + bootstrapServers + " refuse the login (" + failure.getMessage()
                    + "): check sasl.mechanism and sasl.jaas.config");
        }
        return failure instanceof TimeoutException
                ? ListenerProbe.security(addresses(bootstrapServers)).flatMap(this::mismatch)
                : Optional.empty();
    }

    private Optional<String> mismatch(ListenerProbe.Security listener) {
        if (listener == ListenerProbe.Security.TLS) {
            if (!usesTls()) {
                return Optional.of(advice("expect TLS", "SSL or SASL_SSL"));
            }
            return usesSasl()
                    ? Optional.empty()
                    : Optional.of(advice("speak TLS but do not answer, and may expect a login", "SASL_SSL"));
        }
        boolean login = listener == ListenerProbe.Security.SASL;
        if (usesTls()) {
            return Optional.of(advice("do not speak TLS", login ? "SASL_PLAINTEXT" : "PLAINTEXT"));
        }
        return login && !usesSasl()
                ? Optional.of(advice("expect a login", "SASL_PLAINTEXT, and sasl.mechanism and sasl.jaas.config,"))
                : Optional.empty();
    }

    private String advice(String behavior, String protocol) {
        return "the brokers on " + bootstrapServers + " " + behavior + ": set security.protocol=" + protocol
                + " in the file of --command-config";
    }

    private boolean usesTls() {
        return protocol().endsWith("SSL");
    }

    private boolean usesSasl() {
        return protocol().startsWith("SASL");
    }

    private String protocol() {
        return settings.getOrDefault(SECURITY_PROTOCOL_CONFIG, "").toUpperCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return bootstrapServers;
    }
}
