package dev.millrace.console.api;

import dev.millrace.console.ConsoleContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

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
    public About about() {
        return new About(
                context.hasWorker(),
                context.schemaRegistryUrl().isPresent(),
                context.bootstrapServers(),
                context.schemaRegistryUrl().orElse("").replaceAll("(?<=://)((?!://).)*@", ""));
    }
}
