package dev.millrace.server.assembly;

import static java.util.Objects.requireNonNullElse;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.server.UserError;
import dev.millrace.server.config.HttpsSettings;
import dev.millrace.server.config.LoginSettings;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.http.Https;
import dev.millrace.server.http.Protection;
import dev.millrace.server.http.guard.LoginGate;
import dev.millrace.server.login.Account;
import dev.millrace.server.login.ClusterUsers;
import dev.millrace.server.login.Credential;
import dev.millrace.server.login.Denial;
import dev.millrace.server.login.LoginThreads;
import dev.millrace.server.login.RemoteAcls;
import dev.millrace.server.login.SaslListener;
import dev.millrace.server.login.Users;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Owns the certificates and the logins of a process's HTTP listeners. A process without either has none. The users are those
 * of its own broker or controller, or else of the cluster that it works on. Thread-safe.
 */
final class HttpSecurity implements AutoCloseable {

    private final ServerConfig settings;
    private final SslClientAuth certificates;
    private final @Nullable Https https;
    private final @Nullable LoginThreads threads;
    private final @Nullable LoginGate gate;
    private @Nullable WorkerConfig worker;
    private @Nullable RemoteAcls remoteAcls;
    private volatile @Nullable Users users;

    /**
     * Checks the settings, and reads the certificates.
     *
     * @throws RuntimeException in one line for the user
     */
    HttpSecurity(ServerConfig settings, HttpPlan plan) {
        this.settings = settings;
        LoginSettings times = LoginSettings.of(settings);
        HttpsSettings tls = plan.hasHttps() ? new HttpsSettings(settings, () -> worker().withPrefix("")) : null;
        certificates = tls == null ? SslClientAuth.NONE : tls.clientAuth();
        if (plan.hasLogins() && certificates == SslClientAuth.NONE) {
            checkThatUsersCanLogIn();
        }
        https = tls == null ? null : new Https(tls);
        threads = plan.hasLogins() ? new LoginThreads(this::verify, times) : null;
        gate = threads == null ? null : new LoginGate(threads.logins(), https);
    }

    /** The file of a Kafka node has no say about HTTP, so such a node starts, with its routes closed. */
    private void checkThatUsersCanLogIn() {
        if (!saslListeners(() -> BrokerConfig.parse(settings.broker()).endpoints())
                .isEmpty()) {
            return;
        }
        String remedy = (settings.has(Role.BROKER)
                        ? "add a SASL listener"
                        : "set " + ServerConfig.BOOTSTRAP_SERVERS + " and " + ServerConfig.CONNECT_PREFIX
                                + "security.protocol to a SASL listener of the brokers")
                + ", or use https with " + HttpsSettings.PREFIX + "ssl.client.auth=requested";
        if (settings.httpLogins().isPresent()) {
            throw new UserError(ServerConfig.HTTP_LOGINS_ENABLE + " is true, but no user could log in: " + remedy);
        }
        LoggerFactory.getLogger(HttpSecurity.class)
                .warn(
                        "HTTP needs a login on a secured node, and no user can log in: {}, or set {}=false",
                        remedy,
                        ServerConfig.HTTP_LOGINS_ENABLE);
    }

    Protection protection() {
        return new Protection(https, gate);
    }

    @Nullable
    LoginGate logins() {
        return gate;
    }

    boolean requiresCertificates() {
        return certificates == SslClientAuth.REQUIRED;
    }

    /**
     * Begins to verify logins.
     *
     * @param node the started broker or controller; null in a process without one
     */
    synchronized void start(@Nullable Broker node) {
        if (gate == null) {
            return;
        }
        if (node == null) {
            remoteAcls = new RemoteAcls(ownClients());
            users = new ClusterUsers(saslListeners(List::of), remoteAcls, Set.of());
        } else {
            Set<String> superUsers = Stream.of(
                            settings.broker().getOrDefault("super.users", "").split(";"))
                    .map(String::strip)
                    .collect(Collectors.toSet());
            users = new ClusterUsers(saslListeners(node::endpoints), node::acls, superUsers);
        }
    }

    private Account verify(Credential credential, @Nullable Account before) {
        Users started = users;
        if (started == null) {
            throw Denial.unavailable("This server is starting: try again later");
        }
        return started.verify(credential, before);
    }

    /** @param ofBroker asked only in a process with a broker */
    private List<SaslListener> saslListeners(Supplier<List<Endpoint>> ofBroker) {
        if (settings.has(Role.BROKER)) {
            return SaslListeners.ofBroker(ofBroker.get(), settings.broker(), ownClients());
        }
        boolean knowsBrokers =
                settings.bootstrapServers() != null || settings.connect().containsKey(WorkerConfig.BOOTSTRAP_SERVERS);
        return knowsBrokers ? SaslListeners.ofClients(ownClients()) : List.of();
    }

    private Map<String, Object> ownClients() {
        return settings.connect().isEmpty() && settings.hasNode()
                ? Map.of()
                : worker().storageClientSettings(AdminClientConfig.configNames());
    }

    /** Resolving the worker's references searches its plugins, so that is done once. */
    private synchronized WorkerConfig worker() {
        if (worker == null) {
            worker = ConnectService.workerConfig(settings, requireNonNullElse(settings.bootstrapServers(), "unused:0"));
        }
        return worker;
    }

    @Override
    public synchronized void close() {
        Utils.closeQuietly(threads, "logins");
        Utils.closeQuietly(remoteAcls, "the client for roles");
        Utils.closeQuietly(https, "certificates of HTTPS");
    }
}
