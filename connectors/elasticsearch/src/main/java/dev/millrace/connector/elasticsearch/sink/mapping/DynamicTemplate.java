package dev.millrace.connector.elasticsearch.sink.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The conditions of a user's dynamic template. In doubt it matches, which leaves the field to Elasticsearch. Immutable. */
final class DynamicTemplate {

    private final Condition types;
    private final Condition names;
    private final Condition paths;

    /** Patterns with stars, of which one must match if there are any, and patterns of which none may. */
    private record Condition(List<Pattern> included, List<Pattern> excluded) {

        static final Condition ANY = new Condition(List.of(), List.of());

        Condition(JsonNode included, JsonNode excluded) {
            this(patterns(included), patterns(excluded));
        }

        boolean holdsFor(String text) {
            return (included.isEmpty() || matches(included, text)) && !matches(excluded, text);
        }

        private static boolean matches(List<Pattern> patterns, String text) {
            return patterns.stream().anyMatch(pattern -> pattern.matcher(text).matches());
        }
    }

    DynamicTemplate(JsonNode template) {
        boolean hasRegex = template.path("match_pattern").asText().equals("regex");
        types = new Condition(template.path("match_mapping_type"), template.path("unmatch_mapping_type"));
        names = hasRegex ? Condition.ANY : new Condition(template.path("match"), template.path("unmatch"));
        paths = hasRegex ? Condition.ANY : new Condition(template.path("path_match"), template.path("path_unmatch"));
    }

    boolean matches(MappedField field, String detectedType) {
        return types.holdsFor(detectedType) && names.holdsFor(field.name()) && paths.holdsFor(field.path());
    }

    private static List<Pattern> patterns(JsonNode oneOrSeveral) {
        List<Pattern> patterns = new ArrayList<>();
        for (JsonNode glob : oneOrSeveral.isTextual() ? List.of(oneOrSeveral) : oneOrSeveral) {
            patterns.add(Pattern.compile(
                    Arrays.stream(glob.asText().split("\\*", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*")),
                    Pattern.DOTALL));
        }
        return patterns;
    }
}
