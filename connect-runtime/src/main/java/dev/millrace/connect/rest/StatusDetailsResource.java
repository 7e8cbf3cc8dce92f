package dev.millrace.connect.rest;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.connect.worker.preview.RefusedRows;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;

/** Serves lag, throughput and failures. The route is separate, because strict clients of Kafka Connect refuse further fields in a status. */
@Path("/connectors/{connector}/status/details")
@Produces(MediaType.APPLICATION_JSON)
public final class StatusDetailsResource {
    private final ConnectWorker worker;

    StatusDetailsResource(ConnectWorker worker) {
        this.worker = worker;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public StatusDetails details(@PathParam("connector") String connector, @Context Caller caller) {
        StatusDetails details = worker.views().statusDetails(connector);
        return ConnectorRecords.showsMessages(caller, worker, connector, details.type())
                ? details
                : WithoutMessages.of(details);
    }

    /** Names the rows whose positions a sink's errors have. */
    @GET
    @Path("/rows")
    @Needs(HttpRole.LOOK)
    public Map<String, String> rows(@PathParam("connector") String connector, @Context Caller caller) {
        var rows = new RefusedRows(worker, connector);
        return ConnectorRecords.showsMessages(
                        caller, worker, connector, worker.status(connector).type())
                ? rows.names(rows.positions())
                : Map.of();
    }
}
