package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import java.util.LinkedHashSet;
import java.util.Set;

/** The JAX-RS resources of Kafka Connect's REST API. */
public final class ConnectResources {

    private ConnectResources() {}

    /**
     * Returns the resources at {@code /}, {@code /health}, {@code /connectors}, {@code /connector-plugins} and {@code
     * /admin/loggers}, and the mappers of errors, to be registered as singletons. Until the worker has started, they answer
     * with status 503.
     */
    public static Set<Object> of(ConnectWorker worker) {
        Set<Object> resources = new LinkedHashSet<>();
        resources.add(new RootResource(worker));
        resources.add(new ConnectorsResource(worker));
        resources.add(new ConnectorPluginsResource(worker));
        resources.add(new LoggersResource());
        resources.addAll(DeployResources.of(worker));
        resources.addAll(RecordResources.of(worker));
        resources.add(new ErrorMapper());
        resources.add(new JsonErrorMapper());
        return resources;
    }
}
