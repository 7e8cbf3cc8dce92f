package dev.millrace.server.assembly;

import dev.millrace.broker.Broker;
import dev.millrace.connect.rest.ExtensionComponents;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.api.ConsoleResources;
import dev.millrace.console.api.PeerAnswers;
import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.history.HistoryResource;
import dev.millrace.server.history.Recorder;
import dev.millrace.server.http.Route;
import dev.millrace.server.http.console.ConsoleRoutes;
import dev.millrace.server.http.guard.LoginGate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the console to the other parts of the process, at the console's first request. It is no bean, because Weld would
 * load the classes of its fields. Thread-safe.
 */
final class ConsoleService implements AutoCloseable {

    private final ServerConfig settings;
    private final ConsoleAccess access;
    private final BrokerService broker;
    private final ConnectService connect;
    private final ConsoleRoutes routes;
    private final Recorder lastHour;
    private @Nullable ConsoleContext context;
    private boolean closed;

    ConsoleService(ServerConfig settings, ConsoleAccess access, BrokerService broker, ConnectService connect) {
        this.settings = settings;
        this.access = access;
        this.broker = broker;
        this.connect = connect;
        this.routes = new ConsoleRoutes(access);
        this.lastHour = new Recorder(() -> broker.running().flatMap(Broker::totals), connect::running);
    }

    List<Route> routes(@Nullable LoginGate logins) {
        return routes.routes(logins);
    }

    /**
     * Starts to answer requests.
     *
     * @param restApi the resources of Connect's REST API, whose extensions guard the console too
     * @param registryUrl null when the process has no schema registry
     * @param privateRegistry whether that address serves this process alone
     */
    void serve(Set<Object> restApi, @Nullable String registryUrl, boolean privateRegistry) {
        if (access != ConsoleAccess.OFF) {
            lastHour.start();
            if (connect.isHere()) {
                connect.unstarted()
                        .onPeerCall(request -> PeerAnswers.answer(open(registryUrl, privateRegistry), request));
            }
        }
        routes.serve(
                () -> {
                    Set<Object> resources = new HashSet<>(ConsoleResources.of(open(registryUrl, privateRegistry)));
                    resources.add(new HistoryResource(lastHour));
                    for (Object resource : restApi) {
                        if (resource instanceof ExtensionComponents) {
                            resources.add(resource);
                            resources.add(new StartOnFirstRequest(connect)); // An extension may ask for the connectors.
                        }
                    }
                    return resources;
                },
                () -> open(registryUrl, privateRegistry).preload());
    }

    private synchronized ConsoleContext open(@Nullable String registryUrl, boolean privateRegistry) {
        if (closed) {
            throw new IllegalStateException("The console is being stopped");
        }
        if (context != null) {
            return context;
        }
        if (connect.isHere()) {
            WorkerConfig config = connect.unstarted().settings();
            Supplier<ConnectWorker> worker = connect::worker;
            String url = config.schemaRegistryUrl();
            context = new ConsoleContext(config, url, privateRegistry && url.equals(registryUrl), worker);
        } else {
            WorkerConfig config = ConnectService.workerConfig(settings, broker.bootstrapServers());
            context = new ConsoleContext(config, registryUrl, privateRegistry, null);
        }
        return context;
    }

    @Override
    public synchronized void close() {
        closed = true;
        routes.close();
        lastHour.close();
        if (context != null) {
            context.close();
        }
    }
}
