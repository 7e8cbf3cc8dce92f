package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One operation of the protocol.
 *
 * @param pattern the segments of its path; one in braces stands for any
 */
record Route(String method, List<String> pattern, Function<Request, JsonNode> action) {

    /** @param line such as {@code GET /subjects/{subject}} */
    static Route of(String line, Function<Request, JsonNode> action) {
        String[] parts = line.split("/");
        return new Route(parts[0].strip(), List.of(parts).subList(1, parts.length), action);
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
