package dev.millrace.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether a caller may send a request. Where a path could mean several operations, it must be allowed each. Pure. */
public record Rules(List<Rule> all) {

    /**
     * Returns what the caller lacks, in words; empty when the request is allowed.
     *
     * @param path as it was sent
     */
    public Optional<String> lacks(Caller caller, String method, String path) {
        if (caller.has(HttpRole.ADMINISTER)) {
            return Optional.empty();
        }
        String answeredAs = method.equals("HEAD") ? "GET" : method;
        Optional<List<String>> segments = segments(path);
        boolean isKnown = false;
        for (Rule rule : segments.isPresent() ? all : List.<Rule>of()) {
            if (rule.matches(answeredAs, segments.get())) {
                if (!rule.allows(caller, segments.get())) {
                    return Optional.of(rule.needs());
                }
                isKnown = true;
            }
        }
        return isKnown ? Optional.empty() : Optional.of("the role administer, since it is no known route");
    }

    /** Returns the decoded segments; empty for a path that another parser might read differently. */
    private static Optional<List<String>> segments(String path) {
        List<String> segments = new ArrayList<>();
        for (String sent : path.split("/", 0)) {
            if (sent.isEmpty() && segments.isEmpty()) {
                continue; // Clients with a slash at the end of their URL send two.
            }
            String segment;
            try {
                segment = URLDecoder.decode(sent.replace("+", "%2B"), UTF_8);
            } catch (IllegalArgumentException malformed) {
                return Optional.empty();
            }
            if (sent.contains(";") || segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                return Optional.empty();
            }
            segments.add(segment);
        }
        return Optional.of(segments);
    }
}
