package dev.millrace.connect.rest;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConfigValidation;
import dev.millrace.connect.worker.answer.PluginInfo;
import dev.millrace.connect.worker.config.RequestRefusedException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves {@code /connector-plugins}. */
@Path("/connector-plugins")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ConnectorPluginsResource {

    private final ConnectWorker worker;

    ConnectorPluginsResource(ConnectWorker worker) {
        this.worker = worker;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public List<PluginInfo> list(@QueryParam("connectorsOnly") @DefaultValue("true") boolean connectorsOnly) {
        return worker.views().plugins(connectorsOnly);
    }

    public List<ConfigValidation.Definition> config(String plugin) {
        return worker.views().pluginConfig(plugin);
    }

    @GET
    @Path("/{plugin}/config")
    @Needs(HttpRole.LOOK)
    public List<ConfigValidation.Definition> config(
            @PathParam("plugin") String plugin, @QueryParam("version") @DefaultValue("latest") String version) {
        return worker.views().pluginConfig(plugin, version);
    }

    @PUT
    @Path("/{plugin}/config/validate")
    @Needs(HttpRole.ADMINISTER)
    public ConfigValidation validate(@PathParam("plugin") String plugin, @Nullable Map<String, String> config) {
        if (config == null) {
            throw RequestRefusedException.badRequest("The body must be a JSON object of settings");
        }
        String named = config.get("connector.class");
        if (named != null && !withoutEnding(named).endsWith(withoutEnding(plugin))) {
            throw RequestRefusedException.badRequest(
                    "Included connector type " + named + " does not match request type " + plugin);
        }
        return worker.validate(config);
    }

    private static String withoutEnding(String plugin) {
        return plugin.endsWith("Connector") && !plugin.equals("Connector")
                ? plugin.substring(0, plugin.length() - "Connector".length())
                : plugin;
    }
}
