package dev.millrace.cli.offsets;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.operations.offsets.OffsetAccess;
import dev.millrace.operations.offsets.OffsetChange;
import dev.millrace.operations.offsets.OffsetEntry;
import dev.millrace.operations.offsets.OffsetTarget;
import dev.millrace.operations.offsets.Positions;
import dev.millrace.server.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The REST calls for the offsets of one connector. */
public final class OffsetClient implements OffsetAccess {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private final RestClient client;
    private final String name;
    private final boolean sink;
    private final StatusWatch watch;
    private final Connectors connectors;
    private List<StatusWatch.Observed> observed = List.of();

    public OffsetClient(StatusWatch watch, String name) {
        this.watch = watch;
        this.client = watch.client();
        this.connectors = new Connectors(client);
        connectors.require(name);
        this.name = name;
        this.sink = client.get(RestClient.path("connectors", name))
                .path("type")
                .asText()
                .equals("sink");
    }

    /** Returns a change through this client. In a command's class, this call would load {@link OffsetAccess} at every start. */
    public OffsetChange change() {
        return new OffsetChange(name, this);
    }

    @Override
    public Positions read(@Nullable Long timeMs) {
        List<OffsetEntry> committed = OffsetEntry.in(client.get(RestClient.path("connectors", name, "offsets")), sink);
        return Positions.of(
                sink,
                committed,
                sink && client.isMillrace()
                        ? List.of(RestClient.as(
                                client.get(own("partitions") + (timeMs == null ? "" : "?timeMs=" + timeMs)),
                                PartitionRange[].class))
                        : null);
    }

    /** Returns the offsets before a change; for null, before the last one. */
    public OffsetTarget before(@Nullable Integer change) {
        return OffsetTarget.saved(name, client.get(own("history")).path("offsets"), change);
    }

    /** Returns the connector's status after a change; none if the command has not waited for it. */
    public List<StatusWatch.Observed> observed() {
        return observed;
    }

    @Override
    public TargetState state() {
        return connectors.summary(name).state();
    }

    @Override
    public void stop(TargetState state) throws InterruptedException {
        if (state != TargetState.STOPPED) {
            watch.progress()
                    .accept("stopping " + name + "; if this command is interrupted, use millrace "
                            + Connectors.verb(state));
            connectors.setTarget(name, TargetState.STOPPED);
        }
        var stopping = new StatusWatch(
                client, watch.timeout().isZero() ? STOP_TIMEOUT : watch.timeout(), Duration.ZERO, watch.progress());
        if (!stopping.await(Map.of(name, TargetState.STOPPED)).get(0).reached()) {
            throw new UserError("the connector has not stopped in time: raise --wait");
        }
    }

    @Override
    public void restore(TargetState state) throws InterruptedException {
        if (state != TargetState.STOPPED) {
            connectors.setTarget(name, state);
        }
        observed = watch.await(Map.of(name, state));
    }

    @Override
    public @Nullable Integer save(List<OffsetEntry> offsets) {
        if (!client.isMillrace()) {
            return null;
        }
        return client.send("POST", own("saved-offsets"), Map.of("offsets", offsets))
                .path("number")
                .asInt();
    }

    @Override
    public void forget(int number) {
        client.send("DELETE", own("saved-offsets") + "/" + number, null);
    }

    @Override
    public String write(List<OffsetEntry> offsets) {
        return client.send("PATCH", RestClient.path("connectors", name, "offsets"), Map.of("offsets", offsets))
                .path("message")
                .asText();
    }

    @Override
    public boolean isAnswer(RuntimeException failure) {
        return failure instanceof RestException e && e.status() != RestException.NO_ANSWER && e.status() <= 500;
    }

    private String own(String route) {
        return RestClient.path("deploy", "connectors", name, route);
    }
}
