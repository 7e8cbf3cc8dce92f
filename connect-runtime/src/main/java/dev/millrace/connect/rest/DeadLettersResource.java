package dev.millrace.connect.rest;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deadletter.DeadLetterRequests;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the dead letters of a connector to those who may read their topic. */
@Path("/connectors/{connector}/dead-letters")
@Produces(MediaType.APPLICATION_JSON)
public final class DeadLettersResource {

    private static final int REPLAY_LIMIT = 100_000;

    private final ConnectWorker worker;
    private final DeadLetterRequests requests;

    /** The letters to replay or to discard. Without ids, all pending letters. */
    public record Selection(
            @Nullable List<String> ids, @Nullable Integer limit) {}

    DeadLettersResource(ConnectWorker worker) {
        this.worker = worker;
        this.requests = new DeadLetterRequests(worker);
    }

    @GET
    @Needs(HttpRole.LOOK)
    public DeadLetter.Listing list(
            @PathParam("connector") String connector,
            @QueryParam("all") boolean all,
            @QueryParam("limit") @DefaultValue("50") int limit,
            @QueryParam("tail") @Nullable Integer tail,
            @Context Caller caller) {
        return requestsFor(caller, connector).list(connector, all, limit, tail);
    }

    @GET
    @Path("/{id}")
    @Needs(HttpRole.LOOK)
    public DeadLetter.Content show(
            @PathParam("connector") String connector, @PathParam("id") String id, @Context Caller caller) {
        return requestsFor(caller, connector).show(connector, id);
    }

    @POST
    @Path("/replay")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public DeadLetter.Replay replay(
            @PathParam("connector") String connector, @Nullable Selection selection, @Context Caller caller) {
        if (selection == null) {
            throw RequestRefusedException.badRequest("The body is missing: send {} to replay all pending letters");
        }
        return requestsFor(caller, connector)
                .replay(
                        connector,
                        ids(selection),
                        Objects.requireNonNullElse(selection.limit(), REPLAY_LIMIT),
                        topic -> ConnectorRecords.requireWrite(caller, topic));
    }

    @POST
    @Path("/discard")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public DeadLetter.Discard discard(
            @PathParam("connector") String connector,
            @QueryParam("dryRun") boolean dryRun,
            @Nullable Selection selection,
            @Context Caller caller) {
        if (selection == null) {
            throw RequestRefusedException.badRequest("The body is missing: send {} to discard all pending letters");
        }
        return requestsFor(caller, connector)
                .discard(
                        connector, ids(selection), Objects.requireNonNullElse(selection.limit(), REPLAY_LIMIT), dryRun);
    }

    private static Set<String> ids(Selection selection) {
        return Stream.ofNullable(selection.ids())
                .flatMap(List::stream)
                .map(String::valueOf)
                .collect(Collectors.toSet());
    }

    private DeadLetterRequests requestsFor(Caller caller, String connector) {
        ConnectorRecords.requireDeadLetters(caller, worker.config(connector));
        return requests;
    }
}
