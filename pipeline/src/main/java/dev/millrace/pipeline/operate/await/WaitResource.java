package dev.millrace.pipeline.operate.await;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves {@link TargetWait}. */
@Path(WaitResource.PATH)
@Produces(MediaType.APPLICATION_JSON)
public record WaitResource(ConnectWorker worker) {
    public static final String PATH = "/deploy/wait";
    public static final int DEFAULT_SECONDS = 60;

    /** A wait keeps its thread, also after its client has gone. */
    public static final int SECONDS_MAX = 3_600;

    /** @param tables the topics of those that have all changes */
    public record Arrived(List<String> tables) {}

    @GET
    @Needs(HttpRole.LOOK)
    public Arrived await(
            @QueryParam("name") @Nullable String name,
            @QueryParam("table") List<String> tables,
            @QueryParam("position") @Nullable String position,
            @QueryParam("timeout") @Nullable String timeout)
            throws InterruptedException {
        if (name == null || name.isBlank()) {
            throw RequestRefusedException.badRequest("The query has no name: add that of a pipeline or connector");
        }
        return new Arrived(new TargetWait(worker, name, tables, position).await(secondsOf(timeout) * 1_000L));
    }

    private static int secondsOf(@Nullable String timeout) {
        int seconds = timeout == null ? DEFAULT_SECONDS : timeout.matches("[0-9]{1,9}") ? Integer.parseInt(timeout) : 0;
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw RequestRefusedException.badRequest("timeout takes whole seconds, from 1 to " + SECONDS_MAX);
        }
        return seconds;
    }
}
