package dev.millrace.schemas.registry.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The notes that a client attaches to a schema. They are part of its identity, and have no part in compatibility. */
public record Metadata(
        SortedMap<String, SortedSet<String>> tags, SortedMap<String, String> properties, SortedSet<String> sensitive) {

    public static final Metadata EMPTY = new Metadata(new TreeMap<>(), new TreeMap<>(), new TreeSet<>());

    /** Confluent's registry notes the version here if the request named one. */
    private static final String VERSION = "confluent:version";

    static Metadata read(JsonNode json) {
        SortedMap<String, SortedSet<String>> tags = new TreeMap<>();
        JsonNode tagsByPath = Json.objectAt(json, "tags");
        for (Map.Entry<String, JsonNode> path : tagsByPath.properties()) {
            tags.put(path.getKey(), texts(Json.arrayAt(tagsByPath, path.getKey())));
        }
        SortedMap<String, String> properties = new TreeMap<>();
        for (Map.Entry<String, JsonNode> property :
                Json.objectAt(json, "properties").properties()) {
            properties.put(property.getKey(), text(property.getValue()));
        }
        return new Metadata(tags, properties, texts(Json.arrayAt(json, "sensitive")));
    }

    private static SortedSet<String> texts(JsonNode array) {
        SortedSet<String> texts = new TreeSet<>();
        array.forEach(value -> texts.add(text(value)));
        return texts;
    }

    private static String text(JsonNode value) {
        if (value.isContainerNode() || value.isNull()) {
            throw new RegistryException(ErrorCode.BAD_REQUEST, "The values in 'metadata' must be strings");
        }
        return value.asText();
    }

    JsonNode toJson() {
        ObjectNode json = Json.object();
        tags.forEach((path, names) -> {
            ArrayNode array = json.withObjectProperty("tags").putArray(path);
            names.forEach(array::add);
        });
        properties.forEach(
                (name, value) -> json.withObjectProperty("properties").put(name, value));
        sensitive.forEach(name -> json.withArrayProperty("sensitive").add(name));
        return json;
    }

    public @Nullable String version() {
        return properties.get(VERSION);
    }

    /** Returns a copy with this version, or without a version for null. */
    public Metadata withVersion(@Nullable String version) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        if (version == null) {
            changed.remove(VERSION);
        } else {
            changed.put(VERSION, version);
        }
        return new Metadata(tags, changed, sensitive);
    }
}
