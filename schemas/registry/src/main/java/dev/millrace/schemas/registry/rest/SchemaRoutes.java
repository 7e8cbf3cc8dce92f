package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.schemas.registry.command.Queries;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.model.Definition;
import dev.millrace.schemas.registry.model.Guids;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Serves {@code /schemas}. */
final class SchemaRoutes {

    private final SchemaLog log;
    private final Queries queries;

    SchemaRoutes(SchemaLog log, Queries queries) {
        this.log = log;
        this.queries = queries;
    }

    List<Route> routes() {
        return List.of(
                Route.of("GET /schemas", this::schemas),
                Route.of(
                        "GET /schemas/types",
                        request -> Json.array()
                                .add(Definition.JSON)
                                .add(Definition.PROTOBUF)
                                .add(Definition.AVRO)),
                Route.of("GET /schemas/ids/{id}", this::withId),
                Route.of("GET /schemas/ids/{id}/schema", request -> Answers.bareSchema(withId(request))),
                Route.of("GET /schemas/ids/{id}/subjects", this::subjects),
                Route.of("GET /schemas/ids/{id}/versions", r -> Answers.list(r.page(uses(r)), Answers::key)),
                Route.of("GET /schemas/guids/{guid}", this::withGuid));
    }

    private JsonNode schemas(Request request) {
        String prefix = Subjects.normalize(request.parameter("subjectPrefix", ""));
        List<SchemaVersion> versions =
                log.read(() -> queries.schemas(prefix, request.visibility(), request.flag("latestOnly")));
        return Answers.list(request.page(versions), Answers::version);
    }

    private JsonNode withId(Request request) {
        ObjectNode answer = known(
                request,
                () -> queries.withId(id(request), subject(request))
                        .map(version -> answer(Answers.key(version), version, request)));
        return request.flag("fetchMaxId") ? answer.put("maxId", log.read(queries::maxId)) : answer;
    }

    private JsonNode withGuid(Request request) {
        UUID guid = Guids.parse(request.variables().get(0)).orElseThrow(() -> notFound(request));
        return known(request, () -> queries.withGuid(guid).map(version -> answer(Json.object(), version, request)));
    }

    /** Only an unknown id waits for the brokers, so consumers go on while those are away. */
    private ObjectNode known(Request request, Supplier<Optional<ObjectNode>> query) {
        return log.readAvailable(query).or(() -> log.read(query)).orElseThrow(() -> notFound(request));
    }

    private ObjectNode answer(ObjectNode start, SchemaVersion version, Request request) {
        return Answers.schema(start, version).put("schema", queries.text(version, request.parameter("format", "")));
    }

    private JsonNode subjects(Request request) {
        List<String> subjects =
                uses(request).stream().map(SchemaVersion::subject).distinct().toList();
        return Answers.list(request.page(subjects), TextNode::valueOf);
    }

    private List<SchemaVersion> uses(Request request) {
        return log.read(() -> queries.uses(id(request), subject(request), request.visibility()))
                .orElseThrow(() -> notFound(request));
    }

    private static int id(Request request) {
        return Request.naturalNumber(request.variables().get(0));
    }

    private static String subject(Request request) {
        return Subjects.normalize(request.parameter("subject", ""));
    }

    private static RegistryException notFound(Request request) {
        return new RegistryException(
                ErrorCode.SCHEMA_NOT_FOUND, "Schema " + request.variables().get(0) + " not found");
    }
}
