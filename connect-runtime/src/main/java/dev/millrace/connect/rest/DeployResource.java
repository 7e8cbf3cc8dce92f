package dev.millrace.connect.rest;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.deploy.history.ConnectorHistory;
import dev.millrace.connect.deploy.history.DeploymentHistory;
import dev.millrace.connect.deploy.history.Rollback.Options;
import dev.millrace.connect.deploy.history.SavedOffsets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Deployments;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves {@code /deploy}. A rollout is answered with status 200 and its report, also when the report has errors. */
@Path("/deploy")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class DeployResource {
    private final ConnectWorker worker;
    private final Deployments deployments;

    DeployResource(ConnectWorker worker, Deployments deployments) {
        this.worker = worker;
        this.deployments = deployments;
    }

    /** The body of a deletion. */
    public record Deletion(
            List<String> connectors,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> deployments,
            boolean dryRun) {
        public Deletion {
            if (deployments == null) {
                Objects.requireNonNull(connectors, "connectors is missing");
            }
            connectors = connectors == null ? List.of() : List.copyOf(connectors);
            deployments = deployments == null ? List.of() : List.copyOf(deployments);
        }
    }

    /** The body of an edit. */
    public record Edit(Map<String, String> config, boolean dryRun) {
        public Edit {
            config = Map.copyOf(Objects.requireNonNull(config, "config is missing"));
        }
    }

    /** The body of a rollback. */
    public record Rollback(
            @Nullable Integer revision,
            boolean dryRun,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean discardState,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean recompute) {
        Options options() {
            return new Options(dryRun, discardState, recompute);
        }
    }

    /** Returns the version of these routes. Clients recognize a Millrace worker by it. */
    @GET
    @Needs(HttpRole.LOOK)
    public Map<String, Integer> version() {
        return Map.of("version", 1);
    }

    @POST
    @Path("/apply")
    @Needs(HttpRole.ADMINISTER)
    public ApplyReport apply(@Nullable ApplyRequest body) {
        ApplyRequest request = required(body);
        for (ApplyRequest.Flag flag : request.flags()) {
            if (flag.isInternal()) {
                throw RequestRefusedException.badRequest("The flag " + flag + " is for millrace run: remove it");
            }
        }
        return deployments.apply(request);
    }

    @POST
    @Path("/delete")
    @Needs(HttpRole.ADMINISTER)
    public ApplyReport delete(@Nullable Deletion body) {
        Deletion deletion = required(body);
        return deployments.delete(deletion.connectors(), deletion.deployments(), deletion.dryRun());
    }

    @GET
    @Path("/deployments")
    @Needs(HttpRole.LOOK)
    public Set<String> deployments() {
        return deployments.deployments();
    }

    @GET
    @Path("/deployments/{deployment}/history")
    @Needs(HttpRole.LOOK)
    public DeploymentHistory deploymentHistory(@PathParam("deployment") String deployment) {
        return deployments.deploymentHistory(deployment);
    }

    @POST
    @Path("/deployments/{deployment}/rollback")
    @Needs(HttpRole.ADMINISTER)
    public ApplyReport rollbackDeployment(@PathParam("deployment") String deployment, @Nullable Rollback body) {
        Rollback rollback = required(body);
        return deployments.rollbackDeployment(deployment, rollback.revision(), rollback.options());
    }

    @GET
    @Path("/connectors")
    @Needs(HttpRole.LOOK)
    public Map<String, ConnectorSummary> connectors() {
        return deployments.connectors();
    }

    @GET
    @Path("/connectors/{connector}/history")
    @Needs(HttpRole.LOOK)
    public ConnectorHistory history(@PathParam("connector") String connector, @Context Caller caller) {
        return new CallerOffsets(caller.role(), worker, deployments, connector).history();
    }

    @POST
    @Path("/connectors/{connector}/edit")
    @Needs(HttpRole.ADMINISTER)
    public ApplyReport edit(@PathParam("connector") String connector, @Nullable Edit body) {
        Edit edit = required(body);
        return deployments.edit(connector, edit.config(), edit.dryRun());
    }

    @POST
    @Path("/connectors/{connector}/rollback")
    @Needs(HttpRole.ADMINISTER)
    public ApplyReport rollback(@PathParam("connector") String connector, @Nullable Rollback body) {
        Rollback rollback = required(body);
        return deployments.rollback(connector, rollback.revision(), rollback.options());
    }

    @GET
    @Path("/connectors/{connector}/partitions")
    @Needs(HttpRole.LOOK)
    public List<PartitionRange> partitions(
            @PathParam("connector") String connector, @QueryParam("timeMs") @Nullable Long timeMs) {
        if (timeMs != null && timeMs < 0) {
            throw RequestRefusedException.badRequest("The time is before 1970: name a later one");
        }
        return deployments.partitions(connector, timeMs);
    }

    @POST
    @Path("/connectors/{connector}/saved-offsets")
    @Needs(HttpRole.OPERATE)
    public SavedOffsets saveOffsets(
            @PathParam("connector") String connector, @Nullable ConnectorOffsets body, @Context Caller caller) {
        return new CallerOffsets(caller.role(), worker, deployments, connector)
                .save(required(required(body).offsets()));
    }

    @DELETE
    @Path("/connectors/{connector}/saved-offsets/{number}")
    @Needs(HttpRole.OPERATE)
    public void forgetOffsets(@PathParam("connector") String connector, @PathParam("number") int number) {
        deployments.forgetOffsets(connector, number);
    }

    static <T> T required(@Nullable T body) {
        if (body == null) {
            throw RequestRefusedException.badRequest("The body is empty: send the request as a JSON object");
        }
        return body;
    }
}
