package com.example;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Map;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/** A REST extension with a route and a setting of its own. */
@Path("/state/{connector}")
public final class StateExtension implements ConnectRestExtension {

    private Object label;
    private ConnectClusterState cluster;

    @GET
    public String state(@PathParam("connector") String connector) {
        return label + " " + cluster.connectorHealth(connector).connectorState().state();
    }

    @Override
    public void configure(Map<String, ?> settings) {
        label = settings.get("state.label");
    }

    @Override
    public void register(ConnectRestExtensionContext context) {
        cluster = context.clusterState();
        context.configurable().register(this);
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
