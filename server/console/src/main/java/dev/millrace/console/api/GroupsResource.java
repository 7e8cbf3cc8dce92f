package dev.millrace.console.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.access.Right;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Snapshots;
import dev.millrace.operations.cluster.groups.GroupChanges;
import dev.millrace.operations.cluster.groups.GroupDetails;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.groups.OffsetMove;
import dev.millrace.operations.cluster.groups.Place;
import dev.millrace.operations.cluster.shared.SharedCluster;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Lists and describes groups as the server, and resets and deletes them as the user. */
@Path("/console/api/groups")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class GroupsResource {
    /** A page of groups, with a warning if a broker's groups are missing. */
    public record Listing(
            @JsonUnwrapped Catalog.Page<GroupSummary> page,
            @Nullable String warning) {}

    /** A reset, with the values of the options of {@code millrace groups reset}. It has either a place or a shift. */
    public record Reset(
            @Nullable String to,
            @Nullable String shift,
            @Nullable List<String> topics,
            @Nullable List<Integer> partitions,
            boolean dryRun) {

        Place place() {
            if (to != null && shift == null) {
                return Place.of(to);
            }
            if (shift != null && to == null) {
                return Place.parseShift(shift)
                        .orElseThrow(() -> ClusterException.refused(shift + " is no shift: expected " + Place.SHIFTS));
            }
            throw ClusterException.refused("a reset needs either a place or a shift");
        }
    }

    private final ConsoleContext context;
    private final Snapshots<GroupDetails> details;

    GroupsResource(ConsoleContext context) {
        this.context = context;
        this.details = new Snapshots<>(
                name -> context.cluster().snapshot(() -> context.cluster().group(name)));
    }

    /** Returns a page of all groups, or of those with offsets in a topic, with their lag in that topic. */
    @GET
    @Needs(HttpRole.LOOK)
    public @Nullable Listing list(@Context UriInfo uri, @QueryParam("topic") @Nullable String topic) {
        ListQuery query = ListQuery.of(uri);
        Comparator<GroupSummary> order = query.order(GroupSummary.ORDERS);
        UnaryOperator<GroupSummary> shown = group -> topic == null ? group : group.in(topic);
        SharedCluster cluster = context.cluster();
        return cluster.groups()
                .page(
                        group -> query.finds(group.name())
                                && (topic == null || group.topics().containsKey(topic)),
                        Comparator.comparing(shown, order),
                        query.offset(),
                        query.limit(),
                        SharedCluster.deadline())
                .map(page ->
                        new Listing(page.map(shown), cluster.groupSource().gap().orElse(null)))
                .orElse(null);
    }

    @GET
    @Path("details")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<GroupDetails> details(@QueryParam("name") @Nullable String group) {
        String name = Parameters.required("name", group);
        return Aged.of(Identity.ofServer(context)
                .needing(
                        List.of(Right.onGroup(AclOperation.DESCRIBE, name)),
                        () -> details.get(name, SharedCluster.deadline())));
    }

    @POST
    @Path("reset")
    @Needs(HttpRole.OPERATE)
    public List<OffsetMove> reset(
            @Context Caller caller, @QueryParam("name") @Nullable String group, @Nullable Reset body) {
        Reset reset = Parameters.required("body", body);
        String name = Parameters.required("name", group);
        List<String> named = Objects.requireNonNullElse(reset.topics(), List.of());
        List<String> topics = named.isEmpty() && caller.isLoggedIn() ? topicsOf(name) : named;
        List<Right> needed = Stream.concat(
                        Stream.of(Right.onGroup(AclOperation.READ, name)),
                        topics.stream().map(topic -> Right.onTopic(AclOperation.READ, topic)))
                .toList();
        return change(
                caller,
                name,
                needed,
                reset.dryRun(),
                changes -> changes.reset(
                        name, reset.place(), topics, Objects.requireNonNullElse(reset.partitions(), List.of())));
    }

    @DELETE
    @Needs(HttpRole.OPERATE)
    public GroupSummary delete(@Context Caller caller, @QueryParam("name") @Nullable String group) {
        String name = Parameters.required("name", group);
        return change(
                caller,
                name,
                List.of(Right.onGroup(AclOperation.DELETE, name)),
                false,
                changes -> changes.delete(List.of(name)).get(0));
    }

    /** Returns the topics that the page shows. The brokers would hide some from the user, and a reset would leave those out. */
    private List<String> topicsOf(String group) {
        return Identity.ofServer(context)
                .needing(
                        List.of(Right.onGroup(AclOperation.DESCRIBE, group)),
                        () -> List.copyOf(
                                context.cluster().group(group).group().topics().keySet()));
    }

    private <T> T change(
            Caller caller, String name, List<Right> needed, boolean dryRun, Function<GroupChanges, T> action) {
        Identity user = Identity.of(caller, context);
        try {
            return user.needing(needed, () -> user.withGroups(groups -> action.apply(groups.changes(dryRun))));
        } finally {
            if (!dryRun) {
                context.cluster().groups().invalidate(name);
                details.invalidate(name);
            }
        }
    }
}
