package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.millrace.schemas.registry.command.Registration;
import dev.millrace.schemas.registry.command.SchemaRequest;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.rest.Operation.Effect;
import java.util.List;
import java.util.function.Function;

/** Serves {@code /compatibility}. */
final class CompatibilityRoutes {

    private final SchemaLog log;
    private final Registration registration;

    CompatibilityRoutes(SchemaLog log, Registration registration) {
        this.log = log;
        this.registration = registration;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                        "POST /compatibility/subjects/{subject}/versions",
                        Effect.READS,
                        r -> check(r, registration::problems)),
                Route.of(
                        "POST /compatibility/subjects/{subject}/versions/{version}",
                        Effect.READS,
                        this::checkAgainstVersion));
    }

    private JsonNode checkAgainstVersion(Request request) {
        int version = request.version().version();
        return check(request, schema -> registration.problems(schema, version));
    }

    private JsonNode check(Request request, Function<SchemaRequest, List<String>> check) {
        boolean verbose = request.flag("verbose");
        List<String> problems;
        try {
            SchemaRequest schema = request.schema();
            problems = log.read(() -> check.apply(schema));
        } catch (RegistryException e) {
            // Confluent's verbose answer lists an invalid schema as a reason.
            if (!verbose || e.code() != ErrorCode.INVALID_SCHEMA) {
                throw e;
            }
            problems = List.of(e.line());
        }
        ObjectNode answer = Json.object().put("is_compatible", problems.isEmpty());
        return verbose ? answer.set("messages", Answers.list(problems, TextNode::valueOf)) : answer;
    }
}
