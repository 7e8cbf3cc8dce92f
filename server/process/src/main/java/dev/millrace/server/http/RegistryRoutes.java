package dev.millrace.server.http;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.schemas.registry.SchemaRegistry;
import dev.millrace.schemas.registry.rest.Operation;
import dev.millrace.schemas.registry.store.TopicSchemaLog;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.ServerConfig;
import io.undertow.server.HttpHandler;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Owns the schema registry of the process. No class of it is loaded before its first request. Thread-safe. */
public final class RegistryRoutes implements AutoCloseable {

    /** Clients with a slash at the end of their URL send two. */
    private static final Pattern PATH =
            Pattern.compile("/+(subjects|schemas|compatibility|config|mode|contexts|associations)(/|$)");

    /** The worker calls the registry while it handles a REST request. */
    private static final int THREADS = 16;

    /** All tasks of a cluster may ask for their schemas at once. */
    private static final int WAITING_MAX = 1024;

    private final RegistrySettings settings;
    private final Supplier<Map<String, Object>> clientSettings;
    private final DeployOnFirstRequest handler = new DeployOnFirstRequest(this::open);
    private @Nullable SchemaRegistry registry;
    private boolean closed;

    /**
     * Creates the routes.
     *
     * @param clientSettings the address and the security settings of the cluster; called on the thread of a request
     */
    public RegistryRoutes(RegistrySettings settings, Supplier<Map<String, Object>> clientSettings) {
        this.settings = settings;
        this.clientSettings = clientSettings;
    }

    /** Returns the route beside the REST API. */
    public Route route() {
        return Route.limited(RegistryRoutes::includes, THREADS, WAITING_MAX, handler)
                .ruledBy(() ->
                        rules().stream().filter(rule -> includes(rule.path())).toList());
    }

    /** Returns the route for a listener without the REST API, where the registry also answers {@code /}. */
    public Route routeWithRoot() {
        return Route.limited(path -> path.equals("/") || includes(path), THREADS, WAITING_MAX, handler)
                .ruledBy(this::rules);
    }

    static boolean includes(String path) {
        return PATH.matcher(path).lookingAt();
    }

    /** There are none beside another registry. */
    private List<Rule> rules() {
        handler.deploy();
        synchronized (this) {
            return registry == null
                    ? List.of()
                    : registry.operations().stream().map(RegistryRoutes::rule).toList();
        }
    }

    private static Rule rule(Operation operation) {
        return switch (operation.effect()) {
            case READS -> Rule.of(operation.method(), operation.path(), HttpRole.LOOK);
            case REGISTERS -> Rule.of(operation.method(), operation.path(), HttpRole.OPERATE, Rule.Kind.REGISTRATION);
            case MANAGES -> Rule.of(operation.method(), operation.path(), HttpRole.OPERATE);
        };
    }

    private synchronized HttpHandler open() {
        String foreignUrl = settings.foreignUrl();
        if (foreignUrl != null) {
            // An id of this registry would mean another schema to the process's connectors and jobs.
            return Refusal.always(
                    Refusal.MISDIRECTED_REQUEST,
                    "This server uses the schema registry at " + RegistrySettings.withoutCredentials(foreignUrl)
                            + ": call that one, or remove " + ServerConfig.SCHEMA_REGISTRY_URL
                            + " from this server's settings");
        }
        if (closed) {
            return Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, Refusal.STOPPING);
        }
        registry = new SchemaRegistry(TopicSchemaLog.factory(settings.topic(), clientSettings));
        return registry.handler();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (registry != null) {
            registry.close();
        }
    }
}
