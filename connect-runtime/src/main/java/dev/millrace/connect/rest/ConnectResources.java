package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.deployment.Deployments;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** The JAX-RS resources of Kafka Connect's REST API. */
public final class ConnectResources {

    /** Settings with which users of Kafka Connect open the API. The server refuses those that would protect it. */
    private static final List<String> IGNORED = List.of("listeners", "access.control.allow.origin");

    private ConnectResources() {}

    /**
     * Returns the resources at {@code /}, {@code /health}, {@code /connectors}, {@code /connector-plugins} and {@code
     * /admin/loggers}, and the mappers of errors, to be registered as singletons. Until the worker has started, they answer
     * with status 503.
     *
     * @throws org.apache.kafka.common.config.ConfigException when a REST extension is missing or fails
     */
    public static Set<Object> of(ConnectWorker worker) {
        Set<Object> resources = new LinkedHashSet<>();
        resources.add(new RootResource(worker));
        resources.add(new ConnectorsResource(worker));
        resources.add(new ConnectorPluginsResource(worker));
        resources.add(new LoggersResource(worker));
        resources.add(new StatusDetailsResource(worker));
        resources.add(new CatchUpFilter(worker));
        resources.add(new DeployResource(worker, new Deployments(worker, InstantSource.system())));
        resources.add(new AnnotationsResource(new Annotations(worker)));
        resources.add(new CodeResource(worker));
        resources.add(new DeadLettersResource(worker));
        resources.add(new ErrorMapper());
        resources.add(new JsonErrorMapper());
        if (!worker.restExtensions().isEmpty()) {
            var components = new ExtensionComponents();
            List<ClassLoader> loaders =
                    worker.restExtensions().register(components.recorder(), new ExtensionClusterState(worker));
            components.recorder().register(new ExtensionClassesFilter(loaders), 0);
            resources.add(components);
            resources.addAll(components.resources());
        }
        IGNORED.stream()
                .filter(worker.settings().withPrefix("")::containsKey)
                .forEach(setting -> LoggerFactory.getLogger(ConnectResources.class)
                        .warn(
                                "The worker setting {} has no effect on the REST API: use a reverse proxy for it",
                                setting));
        return resources;
    }
}
