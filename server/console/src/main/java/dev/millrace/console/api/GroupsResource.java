package dev.millrace.console.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.cluster.Catalog;
import dev.millrace.console.cluster.ClusterException;
import dev.millrace.console.cluster.Snapshots;
import dev.millrace.console.cluster.groups.GroupChanges;
import dev.millrace.console.cluster.groups.GroupDetails;
import dev.millrace.console.cluster.groups.GroupSummary;
import dev.millrace.console.cluster.groups.OffsetMove;
import dev.millrace.console.cluster.groups.Place;
import dev.millrace.console.cluster.shared.SharedCluster;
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
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lists, describes, resets and deletes groups. */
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
                return Place.parse(to)
                        .orElseThrow(() -> ClusterException.refused(to + " is no place: expected " + Place.FORMS));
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
    public @Nullable Aged<GroupDetails> details(@QueryParam("name") @Nullable String name) {
        return Aged.of(details.get(Parameters.required("name", name), SharedCluster.deadline()));
    }

    @POST
    @Path("reset")
    public List<OffsetMove> reset(@QueryParam("name") @Nullable String group, @Nullable Reset body) {
        Reset reset = Parameters.required("body", body);
        return change(
                group,
                reset.dryRun(),
                (changes, name) -> changes.reset(
                        name,
                        reset.place(),
                        Objects.requireNonNullElse(reset.topics(), List.of()),
                        Objects.requireNonNullElse(reset.partitions(), List.of())));
    }

    @DELETE
    public GroupSummary delete(@QueryParam("name") @Nullable String group) {
        return change(
                group, false, (changes, name) -> changes.delete(List.of(name)).get(0));
    }

    private <T> T change(@Nullable String group, boolean dryRun, BiFunction<GroupChanges, String, T> action) {
        String name = Parameters.required("name", group);
        try {
            return action.apply(context.cluster().groupSource().changes(dryRun), name);
        } finally {
            if (!dryRun) {
                context.cluster().groups().invalidate(name);
                details.invalidate(name);
            }
        }
    }
}
