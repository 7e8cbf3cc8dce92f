package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.SchemaVersion;
import java.util.List;
import java.util.function.Function;

/** The JSON that several routes answer with. */
final class Answers {

    private Answers() {}

    static ObjectNode key(SchemaVersion version) {
        return Json.object().put("subject", version.subject()).put("version", version.version());
    }

    static ObjectNode version(SchemaVersion version) {
        return schema(key(version).put("id", version.id()), version).put("deleted", version.deleted());
    }

    /** Adds the fields that all versions with one id share. */
    static ObjectNode schema(ObjectNode answer, SchemaVersion version) {
        return version.definition().writeTo(answer.put("guid", version.guid().toString()));
    }

    /** Returns the schema of an answer as the whole body, without quotes. */
    static JsonNode bareSchema(JsonNode answer) {
        return new POJONode(new RawValue(answer.path("schema").textValue()));
    }

    static <T> ArrayNode list(List<T> items, Function<T, JsonNode> toJson) {
        ArrayNode list = Json.array();
        items.forEach(item -> list.add(toJson.apply(item)));
        return list;
    }
}
