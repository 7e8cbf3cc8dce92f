package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.jobs.JobDetails;
import dev.millrace.console.jobs.LocalJob;
import dev.millrace.console.jobs.StoreAnswer;
import dev.millrace.console.jobs.TaskRow;
import dev.millrace.console.peers.Peers;
import dev.millrace.operations.cluster.groups.GroupDetails;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the inside of a job. Its state, figures and actions have the routes of a connector. */
@Path("/console/api/jobs")
@Produces(MediaType.APPLICATION_JSON)
public final class JobsResource {

    private final ConsoleContext context;
    private final Peers peers;
    private final GroupsResource groups;

    JobsResource(ConsoleContext context, GroupsResource groups) {
        this.context = context;
        this.peers = new Peers(context);
        this.groups = groups;
    }

    @GET
    @Path("details")
    @Needs(HttpRole.LOOK)
    public JobDetails details(@Context Caller caller, @QueryParam("name") @Nullable String name) {
        JobDetails details = JobDetails.of(job(name), peers);
        return caller.has(HttpRole.ADMINISTER) ? details : details.withoutRecords();
    }

    /** Answers null while the job's group is read for the first time. */
    @GET
    @Path("tasks")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<TaskRow>> tasks(@QueryParam("name") @Nullable String name) {
        LocalJob job = job(name);
        Aged<GroupDetails> group = groups.details(job.config().applicationId());
        return group == null ? null : new Aged<>(TaskRow.of(job, group.value().partitions(), peers), group.ageMs());
    }

    /** Returns the rows of a key, or without one some rows of any keys. No ACL covers a store. */
    @GET
    @Path("rows")
    @Needs(HttpRole.ADMINISTER)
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
