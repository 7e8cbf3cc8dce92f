package dev.millrace.console.api;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.cluster.Catalog;
import dev.millrace.console.cluster.Setting;
import dev.millrace.console.cluster.Snapshots;
import dev.millrace.console.cluster.shared.SharedCluster;
import dev.millrace.console.cluster.topics.TopicChanges;
import dev.millrace.console.cluster.topics.TopicDetails;
import dev.millrace.console.cluster.topics.TopicSummary;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, describes and changes topics. */
@Path("/console/api/topics")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class TopicsResource {
    /** A topic to create. A missing number is the broker's default. */
    public record Creation(
            @Nullable String name,
            @Nullable Integer partitions,
            @Nullable Integer replicationFactor,
            @Nullable Map<String, String> settings) {}

    /** The settings that get a value, and those that return to the inherited one. */
    public record Configuration(
            @Nullable Map<String, String> set, @Nullable List<String> unset) {}

    /** The new number of partitions. */
    public record Growth(int partitions) {}

    private final ConsoleContext context;
    private final Snapshots<TopicDetails> details;
    private final Snapshots<List<Setting>> settings;

    TopicsResource(ConsoleContext context) {
        this.context = context;
        details = new Snapshots<>(name ->
                context.cluster().snapshot(() -> context.cluster().topicSource().details(name)));
        settings = new Snapshots<>(
                name -> context.cluster().snapshot(() -> changes().settings(name)));
    }

    @GET
    public Catalog.@Nullable Page<TopicSummary> list(@Context UriInfo uri, @QueryParam("internal") boolean internal) {
        ListQuery query = ListQuery.of(uri);
        return context.cluster()
                .topics()
                .page(
                        topic -> (internal || !topic.internal()) && query.finds(topic.name()),
                        query.order(TopicSummary.ORDERS),
                        query.offset(),
                        query.limit(),
                        SharedCluster.deadline())
                .orElse(null);
    }

    @GET
    @Path("details")
    public @Nullable Aged<TopicDetails> details(@QueryParam("name") @Nullable String name) {
        return Aged.of(details.get(Parameters.required("name", name), SharedCluster.deadline()));
    }

    @GET
    @Path("settings")
    public @Nullable Aged<List<Setting>> settings(@QueryParam("name") @Nullable String name) {
        return Aged.of(settings.get(Parameters.required("name", name), SharedCluster.deadline()));
    }

    @POST
    public TopicChanges.Created create(@Nullable Creation body) {
        Creation topic = Parameters.required("body", body);
        return change(topic.name(), name -> changes()
                .create(name, topic.partitions(), topic.replicationFactor(), complete(topic.settings())));
    }

    @POST
    @Path("settings")
    public List<TopicChanges.SettingChange> configure(
            @QueryParam("name") @Nullable String topic, @Nullable Configuration body) {
        Configuration wanted = Parameters.required("body", body);
        return change(topic, name -> changes()
                .configure(name, complete(wanted.set()), Objects.requireNonNullElse(wanted.unset(), List.of())));
    }

    @POST
    @Path("partitions")
    public TopicChanges.Grown grow(@QueryParam("name") @Nullable String topic, @Nullable Growth body) {
        return change(topic, name -> changes()
                .grow(name, Parameters.required("body", body).partitions()));
    }

    @POST
    @Path("empty")
    public TopicChanges.Removed empty(@QueryParam("name") @Nullable String topic) {
        return change(topic, name -> changes().empty(name));
    }

    @DELETE
    public TopicChanges.Removed delete(@QueryParam("name") @Nullable String topic) {
        return change(topic, name -> changes().delete(List.of(name)).get(0));
    }

    private <T> T change(@Nullable String topic, Function<String, T> action) {
        String name = Parameters.required("name", topic);
        try {
            return action.apply(name);
        } finally {
            context.cluster().invalidateTopic(name);
            details.invalidate(name);
            settings.invalidate(name);
        }
    }

    private TopicChanges changes() {
        return new TopicChanges(context.cluster().client(), false);
    }

    private static Map<String, String> complete(@Nullable Map<String, String> settings) {
        Map<String, String> given = Objects.requireNonNullElse(settings, Map.of());
        given.forEach((name, value) -> Parameters.required("value of " + name, value));
        return given;
    }
}
