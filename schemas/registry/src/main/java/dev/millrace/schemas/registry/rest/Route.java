package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.schemas.registry.rest.Operation.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One operation of the protocol.
 *
 * @param pattern the segments of its path; one in braces stands for any
 */
record Route(String method, List<String> pattern, Effect effect, Function<Request, JsonNode> action) {

    /** @param line such as {@code GET /subjects/{subject}}; only GET is taken to change nothing */
    static Route of(String line, Function<Request, JsonNode> action) {
        return of(line, line.startsWith("GET ") ? Effect.READS : Effect.MANAGES, action);
    }

    static Route of(String line, Effect effect, Function<Request, JsonNode> action) {
        String[] parts = line.split("/");
        return new Route(parts[0].strip(), List.of(parts).subList(1, parts.length), effect, action);
    }

    Operation operation() {
        return new Operation(method, "/" + String.join("/", pattern), effect);
    }

    /** Returns the segments that the pattern leaves open, if the path fits it. */
    Optional<List<String>> match(List<String> path) {
        if (path.size() != pattern.size()) {
            return Optional.empty();
        }
        List<String> variables = new ArrayList<>();
        for (int i = 0; i < path.size(); i++) {
            if (pattern.get(i).startsWith("{") && !path.get(i).isEmpty()) {
                variables.add(path.get(i));
            } else if (!pattern.get(i).equals(path.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(variables);
    }
}
