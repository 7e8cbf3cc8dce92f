package dev.millrace.console.api;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.access.Right;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.Snapshots;
import dev.millrace.operations.cluster.nodes.StatusQuery;
import dev.millrace.operations.cluster.nodes.TroubledPartition;
import dev.millrace.operations.cluster.nodes.WorkerLoad;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.cluster.shared.SharedNodes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Describes the brokers, the controllers and the workers. */
@Path("/console/api/nodes")
@Produces(MediaType.APPLICATION_JSON)
public final class NodesResource {
    /** A page of the partitions that are offline or under-replicated. */
    public record Troubled(int total, List<TroubledPartition> items) {}

    private final ConsoleContext context;
    private final Snapshots<List<Setting>> settings;
    private @Nullable SharedNodes nodes;
    private @Nullable Snapshot<List<WorkerLoad>> workers;

    NodesResource(ConsoleContext context) {
        this.context = context;
        this.settings = new Snapshots<>(id -> context.cluster()
                .snapshot(() -> Setting.ofBroker(context.cluster().client(), id)));
    }

    @GET
    @Needs(HttpRole.LOOK)
    public SharedNodes.@Nullable Overview overview() {
        return needing(AclOperation.DESCRIBE, () -> nodes().overview(SharedCluster.deadline()))
                .orElse(null);
    }

    @GET
    @Path("partitions")
    @Needs(HttpRole.LOOK)
    public @Nullable Troubled troubled(@Context UriInfo uri) {
        ListQuery query = ListQuery.of(uri);
        return needing(AclOperation.DESCRIBE, () -> nodes().troubled(SharedCluster.deadline()))
                .map(all -> all.stream()
                        .filter(partition -> query.finds(partition.topic()))
                        .toList())
                .map(found -> new Troubled(
                        found.size(),
                        found.stream().skip(query.offset()).limit(query.limit()).toList()))
                .orElse(null);
    }

    @GET
    @Path("settings")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<Setting>> settings(@QueryParam("id") @Nullable String id) {
        return Aged.of(needing(
                AclOperation.DESCRIBE_CONFIGS,
                () -> settings.get(Parameters.required("id", id), SharedCluster.deadline())));
    }

    @GET
    @Path("workers")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<WorkerLoad>> workers() {
        return Aged.of(workerSnapshot().get(SharedCluster.deadline()));
    }

    private <T> T needing(AclOperation operation, Supplier<T> read) {
        return Identity.ofServer(context).needing(List.of(Right.onCluster(operation)), read);
    }

    private synchronized SharedNodes nodes() {
        if (nodes == null) {
            nodes = new SharedNodes(
                    context.cluster(), context.openAdmin("millrace-console-nodes", StatusQuery.REQUEST_TIMEOUT_MS));
        }
        return nodes;
    }

    private synchronized Snapshot<List<WorkerLoad>> workerSnapshot() {
        if (workers == null) {
            workers = context.cluster().snapshot(() -> WorkerLoad.of(context.worker()));
        }
        return workers;
    }
}
