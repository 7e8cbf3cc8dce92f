package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.console.ConsoleContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.apache.kafka.clients.CommonClientConfigs;

/** Describes the node that serves the page. */
@Path("/console/api/about")
@Produces(MediaType.APPLICATION_JSON)
public final class AboutResource {

    /** The parts that the node has, and the addresses for commands. They have no login. */
    public record About(boolean worker, boolean registry, String bootstrapServers, String registryUrl) {}

    private final ConsoleContext context;

    AboutResource(ConsoleContext context) {
        this.context = context;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public About about(@Context Caller caller) {
        return new About(
                context.hasWorker(),
                context.schemaRegistryUrl().isPresent(),
                // Users may log in on another listener than the process.
                caller.login()
                        .map(login -> String.valueOf(
                                login.clientSettings().get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)))
                        .orElseGet(context::bootstrapServers),
                context.shownRegistryUrl().orElse(""));
    }
}
