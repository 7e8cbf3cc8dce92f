package dev.millrace.pipeline.verdict;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** Serves the verdicts on all pipelines and their tables. */
@Path("/deploy/verdicts")
@Produces(MediaType.APPLICATION_JSON)
public final class VerdictsResource {
    private final ConnectWorker worker;

    public VerdictsResource(ConnectWorker worker) {
        this.worker = worker;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public List<PipelineVerdict> list() {
        return Verdicts.of(
                worker.worker(),
                new Annotations(worker).deployments(),
                worker.clock().millis());
    }
}
