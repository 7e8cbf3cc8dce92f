package dev.millrace.console.api;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.SettingChange;
import dev.millrace.operations.cluster.Snapshots;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.cluster.topics.TopicChanges;
import dev.millrace.operations.cluster.topics.TopicDetails;
import dev.millrace.operations.cluster.topics.TopicSummary;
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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Lists and describes topics as the server, and changes them as the user. */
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

    private static final int SETTINGS_MAX = 200;

    private final ConsoleContext context;
    private final Snapshots<TopicDetails> details;
    private final Snapshots<List<Setting>> settings;

    TopicsResource(ConsoleContext context) {
        this.context = context;
        details = new Snapshots<>(name ->
                context.cluster().snapshot(() -> context.cluster().topicSource().details(name)));
        settings = new Snapshots<>(name -> context.cluster()
                .snapshot(() -> new TopicChanges(context.cluster().client(), false).settings(name)));
    }

    @GET
    @Needs(HttpRole.LOOK)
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
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<TopicDetails> details(@QueryParam("name") @Nullable String name) {
        return shared(details, name, DESCRIBE);
    }

    @GET
    @Path("settings")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<Setting>> settings(@QueryParam("name") @Nullable String name) {
        return shared(settings, name, DESCRIBE_CONFIGS);
    }

    @POST
    @Needs(HttpRole.OPERATE)
    public TopicChanges.Created create(@Context Caller caller, @Nullable Creation body) {
        Creation topic = Parameters.required("body", body);
        return change(
                caller,
                topic.name(),
                List.of(CREATE),
                (changes, name) -> changes.create(
                        name, topic.partitions(), topic.replicationFactor(), complete(topic.settings())));
    }

    @POST
    @Path("settings")
    @Needs(HttpRole.OPERATE)
    public List<SettingChange> configure(
            @Context Caller caller, @QueryParam("name") @Nullable String topic, @Nullable Configuration body) {
        Configuration wanted = Parameters.required("body", body);
        requireFew(Objects.requireNonNullElse(wanted.unset(), List.of()));
        return change(
                caller,
                topic,
                List.of(DESCRIBE, ALTER_CONFIGS),
                (changes, name) -> changes.configure(
                        name, complete(wanted.set()), Objects.requireNonNullElse(wanted.unset(), List.of())));
    }

    @POST
    @Path("partitions")
    @Needs(HttpRole.OPERATE)
    public TopicChanges.Grown grow(
            @Context Caller caller, @QueryParam("name") @Nullable String topic, @Nullable Growth body) {
        return change(
                caller,
                topic,
                List.of(ALTER),
                (changes, name) ->
                        changes.grow(name, Parameters.required("body", body).partitions()));
    }

    @POST
    @Path("empty")
    @Needs(HttpRole.OPERATE)
    public TopicChanges.Removed empty(@Context Caller caller, @QueryParam("name") @Nullable String topic) {
        return change(caller, topic, List.of(AclOperation.DELETE, DESCRIBE_CONFIGS), TopicChanges::empty);
    }

    @DELETE
    @Needs(HttpRole.OPERATE)
    public TopicChanges.Removed delete(@Context Caller caller, @QueryParam("name") @Nullable String topic) {
        return change(
                caller,
                topic,
                List.of(AclOperation.DELETE),
                (changes, name) -> changes.delete(List.of(name)).get(0));
    }

    private <T> @Nullable Aged<T> shared(Snapshots<T> snapshots, @Nullable String topic, AclOperation needed) {
        String name = Parameters.required("name", topic);
        return Aged.of(Identity.ofServer(context)
                .needing(List.of(Right.onTopic(needed, name)), () -> snapshots.get(name, SharedCluster.deadline())));
    }

    private <T> T change(
            Caller caller,
            @Nullable String topic,
            List<AclOperation> needed,
            BiFunction<TopicChanges, String, T> action) {
        String name = Parameters.required("name", topic);
        Identity user = Identity.of(caller, context);
        try {
            return user.needing(
                    needed.stream()
                            .map(operation -> Right.onTopic(operation, name))
                            .toList(),
                    () -> user.withClient(client -> action.apply(new TopicChanges(client, false), name)));
        } finally {
            context.cluster().invalidateTopic(name);
            details.invalidate(name);
            settings.invalidate(name);
        }
    }

    /** Kafka's client takes cubic time for many names with equal hash codes. */
    private static void requireFew(Collection<String> settings) {
        if (settings.size() > SETTINGS_MAX) {
            throw RequestRefusedException.badRequest(
                    "The body names " + settings.size() + " settings: a topic has fewer than " + SETTINGS_MAX);
        }
    }

    private static Map<String, String> complete(@Nullable Map<String, String> settings) {
        Map<String, String> given = Objects.requireNonNullElse(settings, Map.of());
        requireFew(given.keySet());
        given.forEach((name, value) -> Parameters.required("value of " + name, value));
        return given;
    }
}
