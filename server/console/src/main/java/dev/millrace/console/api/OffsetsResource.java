package dev.millrace.console.api;

import static dev.millrace.operations.offsets.OffsetEntry.offsetText;
import static dev.millrace.operations.offsets.OffsetEntry.partitionText;
import static java.util.Objects.requireNonNull;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.Snapshots;
import dev.millrace.operations.cluster.groups.Place;
import dev.millrace.operations.cluster.shared.SharedCluster;
import dev.millrace.operations.offsets.OffsetChange;
import dev.millrace.operations.offsets.OffsetDocument;
import dev.millrace.operations.offsets.OffsetEntry;
import dev.millrace.operations.offsets.OffsetTarget;
import dev.millrace.operations.offsets.PartitionChoice;
import dev.millrace.operations.offsets.Positions;
import dev.millrace.operations.offsets.WorkerOffsets;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Shows and changes a connector's offsets, as {@code millrace offsets} does. A change ends in order when its page is closed. */
@Path("/console/api/connectors/offsets")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class OffsetsResource {

    /** The committed offsets. The document has those of a source, to be edited. */
    public record Listing(boolean sink, List<Row> rows, String document) {}

    /** A {@link Positions.Row} as text. The topic is null for a source. */
    public record Row(
            String partition,
            @Nullable String topic,
            String offset,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable Long lag) {}

    /** The kinds of changes. */
    public enum Kind {
        MOVE,
        EDIT,
        RESET,
        UNDO
    }

    /** A change. {@code to} belongs to a move, {@code document} to an edit, and {@code change} to an undo. */
    public record Request(
            @Nullable String name,
            @Nullable Kind kind,
            @Nullable String to,
            @Nullable String document,
            @Nullable Integer change,
            @Nullable List<String> topics,
            @Nullable List<Integer> partitions,
            boolean dryRun) {}

    /** An {@link OffsetChange.Report} as text. */
    public record Outcome(List<Move> moves, List<String> notes, List<String> errors) {}

    /** A {@link Positions.Move} as text. */
    public record Move(String partition, String from, String to, String effect) {}

    private final ConsoleContext context;
    private final Map<HttpRole, Snapshots<Listing>> listings = new EnumMap<>(HttpRole.class);

    /** A second change would take the stop of the first one for the state to restore. */
    private final Set<String> changing = ConcurrentHashMap.newKeySet();

    OffsetsResource(ConsoleContext context) {
        this.context = context;
        for (HttpRole role : HttpRole.values()) {
            listings.put(role, new Snapshots<>(name -> context.cluster().snapshot(() -> read(role, name))));
        }
    }

    /** Returns null while the brokers have yet to answer. */
    @GET
    @Needs(HttpRole.LOOK)
    public @Nullable Listing list(@Context Caller caller, @QueryParam("name") @Nullable String name) {
        return requireNonNull(listings.get(caller.role()))
                .get(Parameters.required("name", name), SharedCluster.deadline())
                .map(Snapshot.Taken::value)
                .orElse(null);
    }

    private Listing read(HttpRole role, String name) {
        Positions positions = offsets(role, name).read(null);
        List<Row> rows = positions.rows().stream()
                .map(row -> new Row(
                        partitionText(row.partition()),
                        positions.sink() ? OffsetEntry.topicOf(row.partition()) : null,
                        offsetText(row.offset()),
                        row.start(),
                        row.end(),
                        row.lag()))
                .toList();
        return new Listing(positions.sink(), rows, positions.sink() ? "" : OffsetDocument.write(positions));
    }

    @POST
    @Needs(HttpRole.OPERATE)
    public Outcome change(@Context Caller caller, @Nullable Request body) throws InterruptedException {
        Request request = Parameters.required("body", body);
        String name = Parameters.required("name", request.name());
        WorkerOffsets offsets = offsets(caller.role(), name);
        OffsetTarget target = target(request, offsets);
        var change = new OffsetChange(name, offsets);
        if (request.dryRun()) {
            return outcome(change.plan(target));
        }
        if (!changing.add(name)) {
            throw RequestRefusedException.conflict("the offsets of " + name + " are being changed: try again later");
        }
        try {
            return outcome(change.run(target));
        } finally {
            changing.remove(name);
            listings.values().forEach(shown -> shown.invalidate(name));
        }
    }

    private static OffsetTarget target(Request request, WorkerOffsets offsets) {
        var choice = new PartitionChoice(
                Objects.requireNonNullElse(request.topics(), List.of()),
                Objects.requireNonNullElse(request.partitions(), List.of()));
        return switch (Parameters.required("kind", request.kind())) {
            case MOVE -> OffsetTarget.place(choice, Place.of(Parameters.required("place", request.to())));
            case EDIT ->
                OffsetTarget.listed(
                        OffsetDocument.parse("offsets.json", Parameters.required("document", request.document())));
            case RESET -> OffsetTarget.none(choice);
            case UNDO -> offsets.before(request.change());
        };
    }

    private static Outcome outcome(OffsetChange.Report report) {
        List<Move> moves = report.moves().stream()
                .map(move -> new Move(
                        partitionText(move.partition()), offsetText(move.from()), offsetText(move.to()), move.effect()))
                .toList();
        return new Outcome(
                moves,
                report.notes(),
                report.errors().stream().map(KnownSecrets.OF_PROCESS::hide).toList());
    }

    private WorkerOffsets offsets(HttpRole role, String name) {
        ConnectWorker worker = context.worker();
        return new WorkerOffsets(role, worker, new Deployments(worker, InstantSource.system()), name);
    }
}
