package dev.millrace.connect.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;

/** Serves {@code /deploy}. */
@Path("/deploy")
@Produces(MediaType.APPLICATION_JSON)
public final class DeployResource {
    /** Returns the version of these routes. Clients recognize a Millrace worker by it. */
    @GET
    public Map<String, Integer> version() {
        return Map.of("version", 1);
    }
}
