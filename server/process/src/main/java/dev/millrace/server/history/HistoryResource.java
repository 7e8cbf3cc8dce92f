package dev.millrace.server.history;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** Serves the last hour of this node, or of a connector or job. */
@Path("/console/api/history")
@Produces(MediaType.APPLICATION_JSON)
public final class HistoryResource {

    private final Recorder lastHour;

    public HistoryResource(Recorder lastHour) {
        this.lastHour = lastHour;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public Timeline.Samples history(@QueryParam("connector") @Nullable String connector) {
        return connector == null ? lastHour.node() : lastHour.connector(connector);
    }
}
