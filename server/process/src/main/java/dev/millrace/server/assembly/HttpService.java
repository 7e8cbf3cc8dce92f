package dev.millrace.server.assembly;

import static java.util.Objects.requireNonNullElse;

import dev.millrace.broker.log.file.DescriptorLimit;
import dev.millrace.connect.rest.ConnectResources;
import dev.millrace.connect.rest.ExtensionComponents;
import dev.millrace.server.UserError;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.Role;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.http.HttpServer;
import dev.millrace.server.http.MetricsRoutes;
import dev.millrace.server.http.Protection;
import dev.millrace.server.http.RegistryRoutes;
import dev.millrace.server.http.RestRoutes;
import dev.millrace.server.http.Route;
import dev.millrace.server.http.RouteList;
import dev.millrace.server.http.WebhookRoute;
import dev.millrace.server.http.console.ConsoleRoutes;
import dev.millrace.server.http.guard.OwnClientsGate;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves HTTP, as far as the process has the roles: the worker's REST API, the schema registry, the console and metrics. */
@Singleton
class HttpService {

    private static final Logger LOG = LoggerFactory.getLogger(HttpService.class);

    private final ServerConfig settings;
    private final RegistrySettings schemas;
    private final BrokerService broker;
    private final ConnectService connect;
    private final ConsoleService console;
    private final OperationService operations;
    private final MetricsRoutes metrics = new MetricsRoutes();
    private final String listeners;
    private final HttpPlan plan;
    /** Holds back the registry's requests until the broker has started. */
    private final CompletableFuture<String> bootstrapServers = new CompletableFuture<>();
    /** That of {@value ServerConfig#HTTP_LISTENERS} is the first. */
    private final List<HttpServer> servers = new ArrayList<>();

    private @Nullable RestRoutes rest;
    private @Nullable RegistryRoutes registry;
    private @Nullable HttpSecurity security;
    /** Serves the registry to this process alone, where the other listeners have TLS or logins. */
    private @Nullable HttpServer forOwnClients;

    private @Nullable String ownRegistryUrl;

    @Inject
    HttpService(
            ServerConfig settings,
            BrokerService broker,
            ConnectService connect,
            @ConfigProperty(name = ServerConfig.HTTP_LISTENERS) String listeners) {
        this.settings = settings;
        this.schemas = RegistrySettings.of(settings);
        this.broker = broker;
        this.connect = connect;
        this.plan = HttpPlan.of(settings);
        this.console = new ConsoleService(settings, plan.console(), broker, connect);
        this.operations = new OperationService(connect);
        this.listeners = listeners;
    }

    void bind(@Observes @Priority(Starting.HTTP_BINDS) Starting starting) {
        HttpListener listener = HttpListener.parse(listeners);
        if (settings.has(Role.SCHEMAS)) {
            bindWithRegistry(listener);
        } else {
            bindIfFree(listener);
        }
        if (!servers.isEmpty()) {
            plan.exposure(security != null && security.requiresCertificates()).ifPresent(LOG::warn);
        }
    }

    private Protection protect() {
        if (!plan.hasLogins() && !plan.hasHttps()) {
            return Protection.NONE;
        }
        security = new HttpSecurity(settings, plan);
        return security.protection();
    }

    private List<Route> listed(List<Route> routes) {
        return plan.hasLogins() ? RouteList.addedTo(routes) : routes;
    }

    private List<Route> commonRoutes() {
        List<Route> routes = new ArrayList<>(List.of(metrics.route()));
        if (hasConsole()) {
            routes.addAll(console.routes(security == null ? null : security.logins()));
        }
        return routes;
    }

    /** A controller alone knows no address for clients. */
    private boolean hasConsole() {
        return settings.has(Role.SCHEMAS) || settings.has(Role.BROKER);
    }

    /**
     * A broker or controller does its work without HTTP. Its settings may be a copy of another node's, so it leaves the default
     * port to a worker, and starts also when its address is in use.
     */
    private void bindIfFree(HttpListener listener) {
        if (listener.port() == HttpListener.WORKER_PORT) {
            LOG.info(
                    "This node serves no HTTP: for /metrics, set {} to another port than {}",
                    ServerConfig.HTTP_LISTENERS,
                    HttpListener.WORKER_PORT);
            return;
        }
        Protection protection = protect();
        try {
            add(HttpServer.bindLazily(
                    listener,
                    AllowedHosts.of(settings, listener),
                    () -> {
                        List<Route> routes = commonRoutes();
                        routes.add(Route.withoutRegistry());
                        return listed(routes);
                    },
                    protection));
        } catch (UserError e) {
            LOG.warn("This node serves no /metrics: {}", e.getMessage());
        }
    }

    private void bindWithRegistry(HttpListener listener) {
        Protection protection = protect();
        List<Route> routes = commonRoutes();
        registry = new RegistryRoutes(schemas, this::registryClientSettings);
        if (settings.has(Role.CONNECT)) {
            rest = new RestRoutes();
            routes.add(registry.route());
            routes.add(WebhookRoute.of(connect::running));
            routes.addAll(rest.routes());
        } else {
            routes.add(registry.routeWithRoot());
            routes.add(Route.withoutWorker());
        }
        HttpServer http = HttpServer.bind(listener, AllowedHosts.of(settings, listener), listed(routes), protection);
        add(http);
        HttpListener further = schemas.listener();
        if (further != null) {
            add(HttpServer.bind(
                    further,
                    AllowedHosts.of(settings, further),
                    listed(List.of(registry.routeWithRoot(), Route.withoutWorker())),
                    protection));
        }
        ownRegistryUrl =
                security == null || schemas.foreignUrl() != null ? http.localUrl() : bindForOwnClients(registry);
        connect.onBound(HttpListener.parse(http.address()), requireNonNullElse(schemas.foreignUrl(), ownRegistryUrl));
    }

    private void add(HttpServer server) {
        server.limitConnections(DescriptorLimit.OF_PROCESS.sideConnections());
        servers.add(server);
    }

    /** Returns the listener's URL, which contains a password. */
    private String bindForOwnClients(RegistryRoutes served) {
        var listener = new HttpListener("127.0.0.1", 0);
        var gate = new OwnClientsGate();
        forOwnClients = HttpServer.bindLazily(
                listener,
                AllowedHosts.of(settings, listener),
                () -> List.of(served.routeWithRoot(), Route.withoutWorker()),
                new Protection(null, gate));
        return gate.withPassword(forOwnClients.localUrl());
    }

    /** The registry uses the worker's cluster and security settings, also in a process without a worker. */
    private Map<String, Object> registryClientSettings() {
        return ConnectService.workerConfig(settings, bootstrapServers.join())
                .storageClientSettings(AdminClientConfig.configNames());
    }

    void serve(@Observes @Priority(Starting.HTTP_SERVES) Starting starting) {
        if (servers.isEmpty()) {
            return;
        }
        if (registry != null) {
            bootstrapServers.complete(broker.bootstrapServers());
        }
        if (security != null) {
            security.start(broker.running().orElse(null));
        }
        Set<Object> resources = new HashSet<>();
        if (rest != null) {
            resources.addAll(ConnectResources.of(connect.unstarted()));
            resources.add(new StartOnFirstRequest(connect));
            operations.answerPeers();
            rest.serve(() -> operations.addedTo(resources));
        }
        if (hasConsole()) {
            console.serve(resources, schemaRegistryUrl().orElse(null), forOwnClients != null);
        }
        // A REST extension's login guards the metrics too, since they name the connectors.
        metrics.serve(
                () -> NodeMetrics.page(broker, connect)::write,
                resources.stream().filter(ExtensionComponents.class::isInstance).collect(Collectors.toSet()));
    }

    OperationService operations() {
        return operations;
    }

    Optional<String> address() {
        return servers.stream().findFirst().map(HttpServer::address);
    }

    /** A listener on one address of the network has no loopback clients. */
    Optional<String> consoleAddress() {
        ConsoleAccess access = plan.console();
        return servers.stream()
                .findFirst()
                .filter(http -> hasConsole())
                .filter(http ->
                        access == ConsoleAccess.OPEN || (access == ConsoleAccess.LOOPBACK && http.servesLoopback()))
                .map(http -> http.localUrl() + ConsoleRoutes.PATH);
    }

    Optional<String> schemasAddress() {
        return servers.stream().skip(1).findFirst().map(HttpServer::address);
    }

    Optional<String> schemaRegistryUrl() {
        return Optional.ofNullable(schemas.foreignUrl()).or(() -> Optional.ofNullable(ownRegistryUrl));
    }

    void stopRest(@Observes @Priority(Stopping.REST) Stopping stopping) {
        if (rest != null) {
            rest.close();
        }
        operations.close();
        console.close();
        metrics.close();
    }

    void stop(@Observes @Priority(Stopping.HTTP) Stopping stopping) {
        bootstrapServers.cancel(false); // Releases waiting requests.
        servers.forEach(HttpServer::close);
        if (forOwnClients != null) {
            forOwnClients.close();
        }
        if (security != null) {
            security.close();
        }
        if (registry != null) {
            registry.close();
        }
    }
}
