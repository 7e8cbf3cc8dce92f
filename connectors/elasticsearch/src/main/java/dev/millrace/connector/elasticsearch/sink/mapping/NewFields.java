package dev.millrace.connector.elasticsearch.sink.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** Collects the mappings that an index needs for the new fields of one document. */
public final class NewFields {

    private final IndexMapping mapping;
    private @Nullable ObjectNode additions;

    public NewFields(IndexMapping mapping) {
        this.mapping = mapping;
    }

    /** @param type null when it is not known yet */
    public void add(MappedField field, @Nullable FieldType type) {
        if (type == null || !mapping.accepts(field, type)) {
            return;
        }
        ObjectNode added = place(field);
        // An array without a schema may begin with a whole number, and go on with other values.
        if (added.isEmpty() || added.path("type").asText().equals("long")) {
            type.writeTo(added);
        }
    }

    /** Returns the body of the request that adds the fields; null if there are none. */
    public @Nullable JsonNode request() {
        return additions;
    }

    private ObjectNode place(MappedField field) {
        MappedField parent = field.parent();
        if (parent == null) {
            additions = additions == null ? JsonNodeFactory.instance.objectNode() : additions;
            return additions;
        }
        ObjectNode place = place(parent).withObjectProperty("properties").withObjectProperty(field.name());
        // Without its type, the request would turn it into a plain object.
        return field.type().equals("nested") ? place.put("type", "nested") : place;
    }
}
