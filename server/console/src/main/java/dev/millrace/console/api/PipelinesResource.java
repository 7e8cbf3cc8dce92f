package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.rest.ConnectorRecords;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.graph.Lineage;
import dev.millrace.console.graph.LivePipeline;
import dev.millrace.console.graph.Part;
import dev.millrace.console.graph.PipelineGraph;
import dev.millrace.console.graph.PipelineSummary;
import dev.millrace.console.graph.Pipelines;
import dev.millrace.console.graph.RecordCounts;
import dev.millrace.console.views.ViewResult;
import dev.millrace.console.views.Views;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.verdict.TableVerdict;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the pipelines, their graphs, tables and views. Without a name, a route means the connectors that belong to no pipeline.
 * An answer is empty while its first load is under way.
 */
@Path("/console/api/pipelines")
@Produces(MediaType.APPLICATION_JSON)
public final class PipelinesResource {

    /** Short, so that the tabs of a slow query leave the console's threads to others. */
    private static final Duration VIEW_WAIT = Duration.ofMillis(100);

    private final ConsoleContext context;
    private final Views views;
    private @Nullable Snapshot<List<LivePipeline>> pipelines;
    private @Nullable RecordCounts counts;

    PipelinesResource(ConsoleContext context) {
        this.context = context;
        this.views = context.closeAtStop(new Views(context));
    }

    @GET
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<PipelineSummary>> list(@Context Caller caller) {
        // The page would ask for the graph of a pipeline that it has just deleted.
        Set<String> present = context.worker().connectors();
        return answer(
                SharedCluster.deadline(),
                all -> all.stream()
                        .filter(pipeline -> pipeline.parts().stream().anyMatch(part -> present.contains(part.name())))
                        .map(pipeline -> PipelineSummary.of(shown(caller, pipeline)))
                        .sorted(PipelineSummary.WORST_FIRST)
                        .toList());
    }

    @GET
    @Path("graph")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<PipelineGraph> graph(
            @Context Caller caller,
            @QueryParam("name") @Nullable String name,
            @QueryParam("q") @DefaultValue("") String search,
            @QueryParam("page") int page) {
        Deadline deadline = SharedCluster.deadline();
        return answer(
                name,
                deadline,
                pipeline -> PipelineGraph.of(
                        shown(caller, pipeline),
                        search,
                        page,
                        topics -> context.cluster().topics().rows(topics, deadline),
                        (topic, rejecters) -> counts().of(topic, rejecters, deadline)));
    }

    @GET
    @Path("tables")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<TableVerdict>> tables(@QueryParam("name") @Nullable String name) {
        // The page of a deleted pipeline gets its refusal from the graph.
        return answer(
                SharedCluster.deadline(),
                all -> all.stream()
                        .filter(pipeline -> Objects.equals(pipeline.name(), name))
                        .flatMap(pipeline -> pipeline.tables().stream())
                        .filter(table -> table.table() != null)
                        .toList());
    }

    @GET
    @Path("lineage")
    @Needs(HttpRole.LOOK)
    public @Nullable Aged<List<Lineage>> lineage(@QueryParam("name") @Nullable String name) {
        PlanImage image = context.worker().worker().storage().plan().image();
        return answer(
                name,
                SharedCluster.deadline(),
                pipeline -> pipeline.parts().stream()
                        .filter(part -> part.type() == ConnectorType.JOB)
                        .flatMap(job -> Stream.ofNullable(image.connector(job.name()))
                                .flatMap(plan -> Lineage.of(job.wiring(), plan.config())))
                        .toList());
    }

    /**
     * Returns rows of a database, which no ACL covers.
     *
     * @param index the view's place under {@code show:}, from 0
     */
    @GET
    @Path("view")
    @Needs(HttpRole.ADMINISTER)
    public @Nullable Aged<ViewResult> view(@QueryParam("name") @Nullable String name, @QueryParam("index") int index) {
        Deadline deadline = Deadline.after(VIEW_WAIT);
        return Aged.of(pipeline(name, deadline)
                .flatMap(taken -> views.result(new Views.Key(name, index, view(taken.value(), index)), deadline)));
    }

    private <T> @Nullable Aged<T> answer(Deadline deadline, Function<List<LivePipeline>, T> part) {
        return Aged.of(snapshot().get(deadline).map(all -> new Snapshot.Taken<>(part.apply(all.value()), all.atMs())));
    }

    private <T> @Nullable Aged<T> answer(@Nullable String name, Deadline deadline, Function<LivePipeline, T> part) {
        return Aged.of(
                pipeline(name, deadline).map(taken -> new Snapshot.Taken<>(part.apply(taken.value()), taken.atMs())));
    }

    /** Returns one pipeline of the snapshot. A snapshot that may be older than that pipeline is taken again. */
    private Optional<Snapshot.Taken<LivePipeline>> pipeline(@Nullable String name, Deadline deadline) {
        Optional<Snapshot.Taken<List<LivePipeline>>> taken = snapshot().get(deadline);
        if (taken.filter(all -> mayPrecede(all.value(), name)).isPresent()) {
            snapshot().invalidate();
            taken = snapshot().get(deadline);
        }
        return taken.map(all -> new Snapshot.Taken<>(find(all.value(), name), all.atMs()));
    }

    /** Returns whether the list lacks both the pipeline and one of the present connectors, which may belong to it. */
    private boolean mayPrecede(List<LivePipeline> all, @Nullable String name) {
        return all.stream().noneMatch(pipeline -> Objects.equals(pipeline.name(), name))
                && !all.stream()
                        .flatMap(pipeline -> pipeline.parts().stream())
                        .map(Part::name)
                        .collect(Collectors.toSet())
                        .containsAll(context.worker().connectors());
    }

    private LivePipeline shown(Caller caller, LivePipeline pipeline) {
        return pipeline.withMessagesOf(
                part -> ConnectorRecords.showsMessages(caller, context.worker(), part.name(), part.type()));
    }

    private synchronized RecordCounts counts() {
        if (counts == null) {
            counts = new RecordCounts(
                    context.cluster(),
                    context.consumerSettings(),
                    context.worker().settings().groupId());
        }
        return counts;
    }

    private synchronized Snapshot<List<LivePipeline>> snapshot() {
        if (pipelines == null) {
            var reader = new Pipelines(context.worker(), context.cluster(), context.owners());
            pipelines = context.cluster().snapshot(() -> {
                List<LivePipeline> all = reader.read();
                views.retain(all.stream()
                        .flatMap(pipeline -> pipeline.views().stream())
                        .collect(Collectors.toSet()));
                return all;
            });
        }
        return pipelines;
    }

    private static LivePipeline find(List<LivePipeline> all, @Nullable String name) {
        return all.stream()
                .filter(pipeline -> Objects.equals(pipeline.name(), name))
                .findFirst()
                .orElseThrow(() -> RequestRefusedException.notFound(
                        name == null
                                ? "No connector is outside a pipeline"
                                : "No pipeline " + name + " is deployed: millrace apply deploys one"));
    }

    private static Pipeline.View view(LivePipeline pipeline, int index) {
        if (index < 0 || index >= pipeline.views().size()) {
            throw RequestRefusedException.notFound("The pipeline has no query " + index + " under show:");
        }
        return pipeline.views().get(index);
    }
}
