package dev.millrace.console.api;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.worker.answer.ConfigValidation.Definition;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.connectors.ConnectorDetails;
import dev.millrace.operations.connectors.ConnectorRow;
import dev.millrace.operations.connectors.ConnectorViews;
import dev.millrace.operations.connectors.Health.State;
import dev.millrace.operations.connectors.Previews;
import dev.millrace.operations.connectors.Stage;
import dev.millrace.operations.schemas.SchemaDifference;
import jakarta.ws.rs.Consumes;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists, describes and previews connectors. The page changes them through the routes of Connect and {@code /deploy}. */
@Path("/console/api/connectors")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ConnectorsResource {

    /** A page of the list. The counts are those of all connectors, or with the type {@code job} of all jobs. */
    public record Page(int total, List<ConnectorRow> items, Counts counts) {}

    /** The numbers of connectors by their health. */
    public record Counts(int all, long running, long failed, long resting) {}

    private static final int LINES_MAX = 20_000;

    private final ConsoleContext context;
    private final Previews previews = new Previews();
    private @Nullable ConnectorViews views;

    ConnectorsResource(ConsoleContext context) {
        this.context = context;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public Page list(@Context Caller caller, @Context UriInfo uri, @QueryParam("type") @Nullable String type) {
        ListQuery query = ListQuery.of(uri);
        List<ConnectorRow> all =
                views().rows(caller, ConnectorType.JOB.toString().equals(type));
        List<ConnectorRow> found = all.stream()
                .filter(row -> type == null || row.type().toString().equals(type))
                .filter(row -> query.finds(row.name()) || query.finds(Objects.requireNonNullElse(row.deployment(), "")))
                .sorted(query.order(ConnectorRow.ORDERS))
                .toList();
        return new Page(
                found.size(),
                found.stream().skip(query.offset()).limit(query.limit()).toList(),
                new Counts(
                        all.size(),
                        count(all, State.RUNNING::equals),
                        count(all, State::isTrouble),
                        count(all, State::isResting)));
    }

    @GET
    @Path("details")
    @Needs(HttpRole.LOOK)
    public ConnectorDetails details(@Context Caller caller, @QueryParam("name") @Nullable String name) {
        return views().details(caller, Parameters.required("name", name));
    }

    /** Returns the values that a plugin's settings allow, which Connect's definitions lack. */
    @GET
    @Path("allowed-values")
    @Needs(HttpRole.LOOK)
    public Map<String, List<String>> allowedValues(@QueryParam("plugin") @Nullable String plugin) {
        return context.worker().views().pluginConfig(Parameters.required("plugin", plugin)).stream()
                .filter(setting -> !setting.allowedValues().isEmpty())
                .collect(Collectors.toMap(Definition::name, Definition::allowedValues));
    }

    @POST
    @Path("preview")
    @Needs(HttpRole.ADMINISTER)
    public List<List<Stage>> preview(@Nullable Map<String, String> body) {
        Map<String, String> config = Parameters.required("config", body);
        config.forEach((name, value) -> Parameters.required("value of " + name, value));
        return previews.of(context.worker(), config, context::hasSecrets);
    }

    /** Compares two values of a setting, such as a job's SQL, line by line. */
    @POST
    @Path("difference")
    @Needs(HttpRole.LOOK)
    public List<SchemaDifference.Line> difference(Change.@Nullable Setting body) {
        Change.Setting setting = Parameters.required("setting", body);
        return SchemaDifference.lines(lines(setting.before()), lines(setting.after()));
    }

    private static List<String> lines(@Nullable String text) {
        if (text != null && text.lines().count() > LINES_MAX) {
            throw RequestRefusedException.badRequest(
                    "The text has over " + LINES_MAX + " lines: millrace history compares it");
        }
        return text == null ? List.of() : text.lines().toList();
    }

    private static long count(List<ConnectorRow> rows, Predicate<State> states) {
        return rows.stream().map(ConnectorRow::state).filter(states).count();
    }

    private synchronized ConnectorViews views() {
        if (views == null) {
            views = new ConnectorViews(context.worker(), context.cluster(), context.owners());
        }
        return views;
    }
}
