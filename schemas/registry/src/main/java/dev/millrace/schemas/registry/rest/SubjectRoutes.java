package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.schemas.registry.command.Commands;
import dev.millrace.schemas.registry.command.Queries;
import dev.millrace.schemas.registry.command.SchemaRequest;
import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.rest.Operation.Effect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Serves {@code /subjects} and {@code /contexts}. */
final class SubjectRoutes {

    private final SchemaLog log;
    private final Commands commands;
    private final Queries queries;

    SubjectRoutes(SchemaLog log, Commands commands) {
        this.log = log;
        this.commands = commands;
        this.queries = commands.queries();
    }

    List<Route> routes() {
        return List.of(
                Route.of("GET /contexts", r -> Answers.list(r.page(log.read(queries::contexts)), TextNode::valueOf)),
                Route.of("GET /subjects", this::subjects),
                Route.of("POST /subjects/{subject}", Effect.READS, this::lookUp),
                Route.of("DELETE /subjects/{subject}", this::deleteSubject),
                Route.of("GET /subjects/{subject}/metadata", this::withMetadata),
                Route.of("GET /subjects/{subject}/versions", this::versions),
                Route.of("POST /subjects/{subject}/versions", Effect.REGISTERS, this::register),
                Route.of("GET /subjects/{subject}/versions/{version}", this::version),
                Route.of("DELETE /subjects/{subject}/versions/{version}", this::deleteVersion),
                Route.of("GET /subjects/{subject}/versions/{version}/schema", r -> Answers.bareSchema(version(r))),
                Route.of("GET /subjects/{subject}/versions/{version}/referencedby", this::referrers));
    }

    private JsonNode subjects(Request request) {
        String prefix = Subjects.normalize(request.parameter("subjectPrefix", Subjects.ANY_CONTEXT));
        List<String> subjects = log.read(() -> queries.subjects(prefix, request.listVisibility()));
        return Answers.list(request.page(subjects), TextNode::valueOf);
    }

    private JsonNode lookUp(Request request) {
        SchemaRequest schema = request.schema();
        return log.read(() -> answer(queries.lookUp(schema, request.visibility()), request));
    }

    private JsonNode register(Request request) {
        SchemaRequest schema = request.schema();
        return log.write(() -> {
            Decision<SchemaVersion> decision = commands.registration().register(schema, request.flag("force"));
            return new Decision<>(decision.entries(), answer(decision.answer(), request));
        });
    }

    private JsonNode withMetadata(Request request) {
        List<String> keys = request.parameters("key");
        List<String> values = request.parameters("value");
        Map<String, String> properties = new HashMap<>();
        for (int i = 0; i < Math.min(keys.size(), values.size()); i++) {
            properties.put(keys.get(i), values.get(i));
        }
        return log.read(
                () -> answer(queries.withMetadata(request.subject(), properties, request.visibility()), request));
    }

    private JsonNode versions(Request request) {
        boolean negative = request.flag("deletedAsNegative");
        Visibility visibility = negative ? Visibility.ALL : request.listVisibility();
        List<SchemaVersion> versions = log.read(() -> queries.versions(request.subject(), visibility));
        return Answers.list(
                request.page(versions),
                version -> IntNode.valueOf(negative && version.deleted() ? -version.version() : version.version()));
    }

    private JsonNode version(Request request) {
        VersionKey key = request.version();
        return log.read(() -> answer(queries.version(key, request.visibility()), request));
    }

    private JsonNode referrers(Request request) {
        VersionKey key = request.version();
        List<Integer> ids = log.read(() -> queries.referrers(key, request.visibility()));
        return Answers.list(request.page(ids), IntNode::valueOf);
    }

    private JsonNode deleteVersion(Request request) {
        VersionKey key = request.version();
        return IntNode.valueOf(log.write(() -> commands.deletion().deleteVersion(key, request.flag("permanent"))));
    }

    private JsonNode deleteSubject(Request request) {
        List<Integer> versions =
                log.write(() -> commands.deletion().deleteSubject(request.subject(), request.flag("permanent")));
        return Answers.list(versions, IntNode::valueOf);
    }

    /** Call within the log, since a format reads the version's references. */
    private JsonNode answer(SchemaVersion version, Request request) {
        return Answers.version(version).put("schema", queries.text(version, request.parameter("format", "")));
    }
}
