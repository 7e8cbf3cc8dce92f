package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.pipeline.PipelineException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of a pipeline file except the variables, which are read first. */
record PipelineKeys(
        @Nullable String name,
        @Nullable String description,
        @Nullable Boolean finite,
        @Nullable String format,
        @JsonProperty("schema.registry.url") @Nullable String registryUrl,
        @Nullable List<String> classpath,
        @Nullable Map<String, @Nullable Topic> topics,
        @Nullable Map<String, Map<String, String>> connectors,
        @Nullable Map<String, Job> jobs,
        @Nullable Errors errors,
        @Nullable List<View> show,
        @Nullable JsonNode tests) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    record Topic(
            @Nullable Integer partitions,
            @JsonProperty("replication.factor") @Nullable Short replicationFactor,
            @Nullable Map<String, String> config) {}

    record Job(
            @JsonProperty("class") @Nullable String className,
            @Nullable String source,
            @Nullable Integer instances,
            @Nullable Map<String, String> config,
            @Nullable Map<String, String> settings) {}

    record Errors(
            @Nullable String tolerance,
            @JsonProperty("dead.letter.topics") @Nullable List<String> deadLetterTopics) {}

    record View(
            @Nullable String title,
            @JsonProperty("connection.url") @Nullable String url,
            @JsonProperty("connection.user") @Nullable String user,
            @JsonProperty("connection.password") @Nullable String password,
            @Nullable String query,
            @JsonProperty("run.if") @Nullable String condition,
            @JsonProperty("interval.ms") @Nullable Long intervalMs) {}

    /**
     * Reads the keys.
     *
     * @throws PipelineException naming the unknown key, or the key with a wrong value
     */
    static PipelineKeys in(Function<List<String>, String> place, ObjectNode tree) {
        try {
            return MAPPER.treeToValue(tree, PipelineKeys.class);
        } catch (UnrecognizedPropertyException e) {
            var known = new TreeSet<String>();
            if (e.getKnownPropertyIds() != null) {
                e.getKnownPropertyIds().forEach(id -> known.add(id.toString()));
            }
            throw new PipelineException(
                    place.apply(path(e)) + ": unknown key '" + where(e) + "'"
                            + Variables.nearest(e.getPropertyName(), known) + "; known here: "
                            + String.join(", ", known),
                    e);
        } catch (JsonProcessingException e) {
            String where = e instanceof JsonMappingException mapping ? where(mapping) + ": " : "";
            throw new PipelineException(
                    place.apply(e instanceof JsonMappingException mapping ? path(mapping) : List.of()) + ": " + where
                            + inOneLine(e),
                    e);
        }
    }

    private static List<String> path(JsonMappingException e) {
        return e.getPath().stream()
                .map(step -> Objects.requireNonNullElse(step.getFieldName(), Integer.toString(step.getIndex())))
                .toList();
    }

    private static String where(JsonMappingException e) {
        var path = new StringBuilder();
        for (JsonMappingException.Reference reference : e.getPath()) {
            if (reference.getFieldName() != null) {
                path.append(path.isEmpty() ? "" : ".").append(reference.getFieldName());
            } else {
                path.append('[').append(reference.getIndex()).append(']');
            }
        }
        return path.toString();
    }

    private static String inOneLine(JsonProcessingException e) {
        // The parser's message without its excerpts of the file, which are indented.
        return e.getOriginalMessage()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .map(String::strip)
                .collect(Collectors.joining(": "));
    }
}
