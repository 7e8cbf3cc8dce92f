package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.query.QueryFrame;
import dev.millrace.console.query.QuerySessions;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** Starts, shows and stops the query of a page, as the user. The page chooses its id. Changes nothing in the cluster. */
@Path("/console/api/query")
@Produces(MediaType.APPLICATION_JSON)
public final class QueryResource {

    private static final int ID_CHARS_MAX = 64;

    /** A query to start. */
    public record Statement(@Nullable String sql, boolean follows) {}

    private final ConsoleContext context;
    private @Nullable QuerySessions queries;

    QueryResource(ConsoleContext context) {
        this.context = context;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.LOOK)
    public void start(@Context Caller caller, @QueryParam("id") @Nullable String id, @Nullable Statement body) {
        Statement statement = Parameters.required("query", body);
        queries().start(caller, checked(id), Parameters.required("sql", statement.sql()), statement.follows());
    }

    @GET
    @Needs(HttpRole.LOOK)
    public QueryFrame frame(@Context Caller caller, @QueryParam("id") @Nullable String id) {
        return queries().frame(caller, checked(id));
    }

    @DELETE
    @Needs(HttpRole.LOOK)
    public void stop(@Context Caller caller, @QueryParam("id") @Nullable String id) {
        queries().stop(caller, checked(id));
    }

    private static String checked(@Nullable String id) {
        String given = Parameters.required("id", id);
        if (given.length() > ID_CHARS_MAX) {
            throw RequestRefusedException.badRequest("the id is too long: use up to " + ID_CHARS_MAX + " characters");
        }
        return given;
    }

    private synchronized QuerySessions queries() {
        if (queries == null) {
            queries = context.closeAtStop(new QuerySessions(context));
        }
        return queries;
    }
}
