package dev.millrace.console.api;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.cluster.Snapshots;
import dev.millrace.console.cluster.groups.GroupDetails;
import dev.millrace.console.cluster.shared.SharedCluster;
import dev.millrace.console.jobs.JobDetails;
import dev.millrace.console.jobs.LocalJob;
import dev.millrace.console.jobs.StoreAnswer;
import dev.millrace.console.jobs.TaskRow;
import dev.millrace.console.peers.Peers;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the inside of a job. Its state, figures and actions have the routes of a connector. */
@Path("/console/api/jobs")
@Produces(MediaType.APPLICATION_JSON)
public final class JobsResource {

    private final ConsoleContext context;
    private final Peers peers;
    private final Snapshots<GroupDetails> groups;

    JobsResource(ConsoleContext context) {
        this.context = context;
        this.peers = new Peers(context);
        this.groups = new Snapshots<>(
                name -> context.cluster().snapshot(() -> context.cluster().group(name)));
    }

    @GET
    @Path("details")
    public JobDetails details(@QueryParam("name") @Nullable String name) {
        return JobDetails.of(job(name), peers);
    }

    /** Answers null while the job's group is read for the first time. */
    @GET
    @Path("tasks")
    public @Nullable Aged<List<TaskRow>> tasks(@QueryParam("name") @Nullable String name) {
        LocalJob job = job(name);
        Aged<GroupDetails> group = Aged.of(groups.get(job.config().applicationId(), SharedCluster.deadline()));
        return group == null ? null : new Aged<>(TaskRow.of(job, group.value().partitions(), peers), group.ageMs());
    }

    /** Returns the rows of a key, or without one some rows of any keys. */
    @GET
    @Path("rows")
    public StoreAnswer rows(
            @QueryParam("name") @Nullable String name,
            @QueryParam("store") @Nullable String store,
            @QueryParam("key") @Nullable String key) {
        return StoreAnswer.lookUp(job(name), Parameters.required("store", store), key, peers);
    }

    private LocalJob job(@Nullable String name) {
        return LocalJob.find(context.worker(), Parameters.required("name", name));
    }
}
