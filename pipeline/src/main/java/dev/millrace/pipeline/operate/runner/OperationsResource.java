package dev.millrace.pipeline.operate.runner;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves operations. Each action has a route of its own, so that the list of routes shows its role. */
@Path("/deploy/operations")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class OperationsResource {

    private final Supplier<OperationRunner> runner;

    public OperationsResource(Supplier<OperationRunner> runner) {
        this.runner = runner;
    }

    /** The body of a start. */
    public record Arguments(
            @Nullable String name,
            @Nullable List<String> tables,
            @Nullable List<String> outputs,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<Change> rollback,

            boolean dryRun) {}

    /** The answer for the last verification, which is null before the first. */
    public record Last(@Nullable Verification verification) {}

    @POST
    @Path("/verify")
    @Needs(HttpRole.OPERATE)
    public OperationState verify(@Nullable Arguments body) {
        return start(Action.VERIFY, body);
    }

    @POST
    @Path("/repair")
    @Needs(HttpRole.ADMINISTER)
    public OperationState repair(@Nullable Arguments body) {
        return start(Action.REPAIR, body);
    }

    @POST
    @Path("/reload")
    @Needs(HttpRole.ADMINISTER)
    public OperationState reload(@Nullable Arguments body) {
        return start(Action.RELOAD, body);
    }

    @POST
    @Path("/recompute")
    @Needs(HttpRole.ADMINISTER)
    public OperationState recompute(@Nullable Arguments body) {
        return start(Action.RECOMPUTE, body);
    }

    @POST
    @Path("/clear")
    @Needs(HttpRole.ADMINISTER)
    public OperationState clear(@Nullable Arguments body) {
        return start(Action.CLEAR, body);
    }

    @POST
    @Path("/purge")
    @Needs(HttpRole.ADMINISTER)
    public OperationState purge(@Nullable Arguments body) {
        return start(Action.PURGE, body);
    }

    private OperationState start(Action action, @Nullable Arguments body) {
        if (body == null || body.name() == null || body.name().isBlank()) {
            throw RequestRefusedException.badRequest("The body has no name: send that of a pipeline or connector");
        }
        List<String> tables = Objects.requireNonNullElse(body.tables(), List.of());
        if (tables.stream().anyMatch(table -> table == null || table.isBlank())) {
            throw RequestRefusedException.badRequest("A table has no name: leave it out");
        }
        if (!tables.isEmpty() && (action == Action.RECOMPUTE || action == Action.PURGE)) {
            throw RequestRefusedException.badRequest("A " + action.word() + " takes no tables: leave them out");
        }
        return runner.get()
                .start(new OperationRequest(
                        action,
                        body.name(),
                        tables,
                        Objects.requireNonNullElse(body.outputs(), List.of()),
                        Objects.requireNonNullElse(body.rollback(), List.of()),
                        body.dryRun()));
    }

    @GET
    @Path("/states/{id}")
    @Needs(HttpRole.LOOK)
    public OperationState state(@PathParam("id") String id, @Context Caller caller) {
        return runner.get().state(id, caller.has(HttpRole.ADMINISTER));
    }

    @DELETE
    @Path("/states/{id}")
    @Needs(HttpRole.OPERATE)
    public void cancel(@PathParam("id") String id, @Context Caller caller) {
        Action action = runner.get().state(id, false).request().action();
        if (action != Action.VERIFY && !caller.has(HttpRole.ADMINISTER)) {
            throw new RequestRefusedException(403, "Cancelling a " + action.word() + " needs the role administer");
        }
        runner.get().cancel(id);
    }

    @GET
    @Path("/running/{name}")
    @Needs(HttpRole.LOOK)
    public List<OperationState> running(@PathParam("name") String name) {
        return runner.get().running(name);
    }

    @GET
    @Path("/verifications/{name}")
    @Needs(HttpRole.LOOK)
    public Last verification(@PathParam("name") String name) {
        return new Last(runner.get().lastVerification(name).orElse(null));
    }
}
