package dev.millrace.console.api;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.schemas.SchemaDifference;
import dev.millrace.operations.schemas.SchemaVersion;
import dev.millrace.operations.schemas.Subjects;
import dev.millrace.schemas.client.Registry;
import dev.millrace.schemas.client.RegistryConfig;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** Shows and changes the node's registry. The page can't call a foreign one itself, and must not get its login. */
@Path("/console/api/schemas")
@Produces(MediaType.APPLICATION_JSON)
public final class SchemasResource {

    private static final int PAGE_SIZE_MAX = 200;
    private static final int UNPROCESSABLE = 422;

    /** Each row takes a request. A distant registry leaves the last rows with their names alone. */
    private static final long DETAILS_MS = 700;

    /** A subject with its latest version. */
    public record Row(
            String subject,
            @Nullable Integer version,
            @Nullable Integer id,
            @Nullable String type) {}

    /** @param compatibility the level of the registry */
    public record Listing(List<Row> items, int total, String compatibility) {}

    public record Subject(List<Integer> versions, SchemaVersion shown, Subjects.Compatibility compatibility) {}

    /** @param conflicts the reasons why the subject would refuse a schema */
    public record Checked(List<String> conflicts) {}

    /** @param level null for the level of the registry */
    public record Level(@Nullable String level) {}

    private final ConsoleContext context;
    private @Nullable Subjects subjects;

    SchemasResource(ConsoleContext context) {
        this.context = context;
    }

    @GET
    @Needs(HttpRole.LOOK)
    public Listing list(
            @QueryParam("q") @DefaultValue("") String search,
            @QueryParam("offset") int offset,
            @QueryParam("limit") @DefaultValue("50") int limit) {
        long deadlineMs = Time.SYSTEM.hiResClockMs() + DETAILS_MS;
        List<String> names = subjects().names(search);
        List<Row> rows = names.stream()
                .skip(Math.max(0, offset))
                .limit(Math.max(0, Math.min(limit, PAGE_SIZE_MAX)))
                .map(name -> row(
                        name,
                        Time.SYSTEM.hiResClockMs() < deadlineMs ? subjects().latest(name) : Optional.empty()))
                .toList();
        return new Listing(rows, names.size(), subjects().compatibility(null).level());
    }

    /** Returns the subjects of a topic's keys and values that exist. */
    @GET
    @Path("topic")
    @Needs(HttpRole.LOOK)
    public List<Row> ofTopic(@QueryParam("topic") @Nullable String topic) {
        return Stream.of("-value", "-key")
                .flatMap(part -> subjects().latest(Parameters.required("topic", topic) + part).stream())
                .map(latest -> row(latest.subject(), Optional.of(latest)))
                .toList();
    }

    @GET
    @Path("subject")
    @Needs(HttpRole.LOOK)
    public Subject subject(
            @QueryParam("subject") @Nullable String name, @QueryParam("version") @Nullable Integer version) {
        String subject = Parameters.required("subject", name);
        return new Subject(
                subjects().versions(subject),
                subjects().version(subject, version == null ? Registry.LATEST : version),
                subjects().compatibility(subject));
    }

    @GET
    @Path("difference")
    @Needs(HttpRole.LOOK)
    public SchemaDifference difference(
            @QueryParam("subject") @Nullable String name, @QueryParam("from") int from, @QueryParam("to") int to) {
        String subject = Parameters.required("subject", name);
        return SchemaDifference.of(subjects().version(subject, from), subjects().version(subject, to));
    }

    @PUT
    @Path("compatibility")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public Subjects.Compatibility setCompatibility(@QueryParam("subject") @Nullable String name, @Nullable Level body) {
        String subject = Parameters.required("subject", name);
        String level = Parameters.required("level", body).level();
        if (level == null) {
            subjects().resetCompatibility(subject);
        } else {
            subjects().setCompatibility(subject, level);
        }
        return subjects().compatibility(subject);
    }

    /** Changes nothing. A schema that is not valid is an answer here, since the page asks while the user types. */
    @POST
    @Path("check")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public Checked check(@QueryParam("subject") @Nullable String name, Subjects.@Nullable Candidate candidate) {
        try {
            return new Checked(subjects()
                    .conflicts(Parameters.required("subject", name), Parameters.required("schema", candidate)));
        } catch (RequestRefusedException e) {
            if (e.status() != UNPROCESSABLE) {
                throw e;
            }
            return new Checked(List.of(String.valueOf(e.getMessage())));
        }
    }

    @POST
    @Path("subject")
    @Consumes(MediaType.APPLICATION_JSON)
    @Needs(HttpRole.OPERATE)
    public Subjects.Registered register(
            @QueryParam("subject") @Nullable String name, Subjects.@Nullable Candidate candidate) {
        return subjects().register(Parameters.required("subject", name), Parameters.required("schema", candidate));
    }

    /** Returns the deleted versions. The registry keeps their schemas for the records that name them. */
    @DELETE
    @Path("subject")
    @Needs(HttpRole.OPERATE)
    public List<Integer> delete(
            @QueryParam("subject") @Nullable String name, @QueryParam("version") @Nullable Integer version) {
        return subjects().delete(Parameters.required("subject", name), version, false);
    }

    private static Row row(String name, Optional<SchemaVersion> latest) {
        return latest.map(found -> new Row(name, found.version(), found.id(), found.type()))
                .orElse(new Row(name, null, null, null));
    }

    private synchronized Subjects subjects() {
        if (subjects == null) {
            if (context.schemaRegistryUrl().isEmpty()) {
                throw RequestRefusedException.notFound(
                        "This node has no schema registry: add schemas to process.roles, or set " + RegistryConfig.URL);
            }
            subjects = new Subjects(context.registrySettings());
        }
        return subjects;
    }
}
