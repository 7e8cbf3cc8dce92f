package dev.millrace.pipeline.notify;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.HookUrl;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells of a deployment's web hook, and never returns its address. */
@Path("/deploy/deployments/{deployment}/notify")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class NotifyResource {

    private final ConnectWorker worker;

    public NotifyResource(ConnectWorker worker) {
        this.worker = worker;
    }

    /** @param url null for no hook */
    public record Wanted(@Nullable String url) {}

    /** Returns a {@code warning} if the last post has failed. */
    @GET
    @Needs(HttpRole.LOOK)
    public Map<String, String> state(@PathParam("deployment") String deployment) {
        return Outbox.stored(worker)
                .all()
                .getOrDefault(deployment, Outbox.EMPTY)
                .warning()
                .map(line -> Map.of("warning", line))
                .orElse(Map.of());
    }

    /** Checks that this worker can resolve an address, and returns a {@code change} if the stored one differs. Posts nothing. */
    @POST
    @Path("/compare")
    @Needs(HttpRole.ADMINISTER)
    public Map<String, String> compare(@PathParam("deployment") String deployment, @Nullable Wanted body) {
        String url = body == null ? null : body.url();
        String present = new Annotations(worker).values(Deployment.NOTIFY).get(deployment);
        if (url == null) {
            return present == null ? Map.of() : Map.of("change", "remove notify");
        }
        try {
            new HookUrl(url).resolve(worker.worker().secrets()::resolve);
        } catch (PipelineException e) {
            throw RequestRefusedException.badRequest(String.valueOf(e.getMessage()));
        }
        return url.equals(present) ? Map.of() : Map.of("change", present == null ? "add notify" : "change notify.url");
    }
}
