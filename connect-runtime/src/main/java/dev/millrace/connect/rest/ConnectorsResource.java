package dev.millrace.connect.rest;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.answer.ConnectorInfo;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.TaskInfo;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.connect.worker.config.ConfigSecrets;
import dev.millrace.connect.worker.config.RequestRefusedException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /connectors}. A request that changes running connectors is answered when the change is stored, not when it
 * has taken effect.
 */
@Path("/connectors")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ConnectorsResource {

    private final ConnectWorker worker;

    ConnectorsResource(ConnectWorker worker) {
        this.worker = worker;
    }

    /**
     * Lists connectors.
     *
     * @param expand {@code status}, {@code info} or both, for a map instead of a list of names
     */
    @GET
    @Needs(HttpRole.LOOK)
    public Object list(@QueryParam("expand") List<String> expand, @Context Caller caller) {
        if (expand.isEmpty()) {
            return worker.connectors();
        }
        Map<String, Map<String, Object>> expanded = new LinkedHashMap<>();
        EachConnector.read(worker, name -> Map.entry(name, expand(name, expand, caller)))
                .forEach(each -> expanded.put(each.getKey(), each.getValue()));
        return expanded;
    }

    private Map<String, Object> expand(String connector, List<String> expand, Caller caller) {
        Map<String, Object> parts = new LinkedHashMap<>();
        if (expand.contains("info")) {
            parts.put("info", get(connector, caller));
        }
        if (expand.contains("status")) {
            parts.put("status", status(connector, caller));
        }
        return parts;
    }

    @POST
    @Needs(HttpRole.ADMINISTER)
    public Response create(@Nullable CreateRequest request, @Context Caller caller) {
        if (request == null || request.config() == null) {
            throw RequestRefusedException.badRequest("The body must be {\"name\": text, \"config\": {…}}");
        }
        String name = request.name() == null ? "" : request.name().trim();
        ConnectorInfo created = worker.create(name, request.config(), request.target());
        return Response.created(location(name)).entity(shown(created, caller)).build();
    }

    private static URI location(String name) {
        return UriBuilder.fromUri("/connectors").path("{name}").build(name);
    }

    @GET
    @Path("/{connector}")
    @Needs(HttpRole.LOOK)
    public ConnectorInfo get(@PathParam("connector") String connector, @Context Caller caller) {
        return shown(worker.connector(connector), caller);
    }

    private ConnectorInfo shown(ConnectorInfo info, Caller caller) {
        return new ConnectorInfo(info.name(), secretsFor(caller).shown(info.config()), info.tasks(), info.type());
    }

    /** A worker that shows secrets does so to administrators only. */
    private ConfigSecrets secretsFor(Caller caller) {
        ConfigSecrets secrets = worker.configSecrets();
        return caller.has(HttpRole.ADMINISTER) ? secrets : secrets.alwaysMasking();
    }

    @DELETE
    @Path("/{connector}")
    @Needs(HttpRole.ADMINISTER)
    public Response delete(@PathParam("connector") String connector) {
        // Kafka Connect's answer has no body.
        Response.ResponseBuilder answer = Response.noContent();
        worker.delete(
                connector,
                warning -> answer.header("Millrace-Warning", warning.message().replaceAll("[^ -~]", " ")));
        return answer.build();
    }

    @GET
    @Path("/{connector}/config")
    @Needs(HttpRole.LOOK)
    public Map<String, String> config(@PathParam("connector") String connector, @Context Caller caller) {
        return secretsFor(caller).shown(worker.config(connector));
    }

    @PUT
    @Path("/{connector}/config")
    @Needs(HttpRole.ADMINISTER)
    public Response put(
            @PathParam("connector") String connector, @Nullable Map<String, String> config, @Context Caller caller) {
        ConnectWorker.Put put = worker.put(connector, required(config));
        return (put.created() ? Response.created(location(connector)) : Response.ok())
                .entity(shown(put.connector(), caller))
                .build();
    }

    @PATCH
    @Path("/{connector}/config")
    @Needs(HttpRole.ADMINISTER)
    public ConnectorInfo patch(
            @PathParam("connector") String connector,
            @Nullable Map<String, @Nullable String> changes,
            @Context Caller caller) {
        if (changes == null) {
            throw RequestRefusedException.badRequest("The body must be a JSON object of settings; null removes one");
        }
        return shown(worker.patch(connector, changes), caller);
    }

    private static Map<String, String> required(@Nullable Map<String, String> config) {
        if (config == null) {
            throw RequestRefusedException.badRequest("The body must be a JSON object of settings");
        }
        return config;
    }

    @GET
    @Path("/{connector}/status")
    @Needs(HttpRole.LOOK)
    public ConnectorStatus status(@PathParam("connector") String connector, @Context Caller caller) {
        return shownStatus(worker.status(connector), caller);
    }

    private ConnectorStatus shownStatus(ConnectorStatus status, Caller caller) {
        return ConnectorRecords.showsMessages(caller, worker, status.name(), status.type())
                ? status
                : WithoutMessages.of(status);
    }

    @GET
    @Path("/{connector}/tasks")
    @Needs(HttpRole.LOOK)
    public List<TaskInfo> tasks(@PathParam("connector") String connector, @Context Caller caller) {
        Map<String, String> config = worker.config(connector);
        return worker.tasks(connector).stream()
                .map(task -> new TaskInfo(task.id(), secretsFor(caller).shown(task.config(), config)))
                .toList();
    }

    @GET
    @Path("/{connector}/tasks/{task}/status")
    @Needs(HttpRole.LOOK)
    public ConnectorStatus.Task taskStatus(
            @PathParam("connector") String connector, @PathParam("task") int task, @Context Caller caller) {
        ConnectorStatus.Task status = worker.status(new TaskId(connector, task));
        return ConnectorRecords.showsMessages(
                        caller, worker, connector, worker.status(connector).type())
                ? status
                : WithoutMessages.of(status);
    }

    @POST
    @Path("/{connector}/restart")
    @Needs(HttpRole.OPERATE)
    public Response restart(
            @PathParam("connector") String connector,
            @QueryParam("includeTasks") @DefaultValue("false") boolean includeTasks,
            @QueryParam("onlyFailed") @DefaultValue("false") boolean onlyFailed,
            @Context Caller caller) {
        ConnectorStatus status = worker.restart(connector, includeTasks, onlyFailed);
        return includeTasks || onlyFailed
                ? Response.accepted(shownStatus(status, caller)).build()
                : Response.noContent().build();
    }

    @POST
    @Path("/{connector}/tasks/{task}/restart")
    @Needs(HttpRole.OPERATE)
    public void restartTask(@PathParam("connector") String connector, @PathParam("task") int task) {
        worker.restart(new TaskId(connector, task));
    }

    @PUT
    @Path("/{connector}/pause")
    @Needs(HttpRole.OPERATE)
    public Response pause(@PathParam("connector") String connector) {
        worker.setTargetState(connector, TargetState.PAUSED);
        return Response.accepted().build();
    }

    @PUT
    @Path("/{connector}/resume")
    @Needs(HttpRole.OPERATE)
    public Response resume(@PathParam("connector") String connector) {
        worker.setTargetState(connector, TargetState.RUNNING);
        return Response.accepted().build();
    }

    @PUT
    @Path("/{connector}/stop")
    @Needs(HttpRole.OPERATE)
    public void stop(@PathParam("connector") String connector) {
        worker.setTargetState(connector, TargetState.STOPPED);
    }

    @GET
    @Path("/{connector}/offsets")
    @Needs(HttpRole.LOOK)
    public ConnectorOffsets offsets(@PathParam("connector") String connector, @Context Caller caller) {
        return CallerOffsets.of(caller.role(), worker, connector).read();
    }

    /** A message for the user. */
    public record Message(String message) {}

    @PATCH
    @Path("/{connector}/offsets")
    @Needs(HttpRole.OPERATE)
    public Message alterOffsets(
            @PathParam("connector") String connector, @Nullable ConnectorOffsets offsets, @Context Caller caller) {
        return new Message(CallerOffsets.of(caller.role(), worker, connector)
                .alter(offsets == null ? new ConnectorOffsets(List.of()) : offsets));
    }

    @DELETE
    @Path("/{connector}/offsets")
    @Needs(HttpRole.OPERATE)
    public Message resetOffsets(@PathParam("connector") String connector) {
        return new Message(worker.resetOffsets(connector));
    }

    /** The topics that a connector uses. */
    public record Topics(Set<String> topics) {}

    @GET
    @Path("/{connector}/topics")
    @Needs(HttpRole.LOOK)
    public Map<String, Topics> topics(@PathParam("connector") String connector) {
        return Map.of(connector, new Topics(worker.topics(connector)));
    }

    @PUT
    @Path("/{connector}/topics/reset")
    @Needs(HttpRole.OPERATE)
    public Response resetTopics(@PathParam("connector") String connector) {
        worker.resetTopics(connector);
        return Response.accepted().build();
    }
}
