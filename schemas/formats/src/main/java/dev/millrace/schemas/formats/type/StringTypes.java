package dev.millrace.schemas.formats.type;

import dev.millrace.rows.schema.ParsedSchema;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/** Makes the result of {@link ParsedSchema#stringTypes}. */
public final class StringTypes {

    private StringTypes() {}

    public static Map<String, Object> of(Schema schema) {
        Map<String, Object> described = new HashMap<>(typeOf(schema));
        if (schema.parameters() != null && schema.type() != Schema.Type.ARRAY && schema.type() != Schema.Type.MAP) {
            described.put("parameters", schema.parameters());
        }
        return described;
    }

    private static Map<String, Object> typeOf(Schema schema) {
        return switch (schema.type()) {
            case STRUCT ->
                Map.of("fields", schema.fields().stream().map(StringTypes::of).toList());
            case ARRAY -> Map.of("items", of(schema.valueSchema()), ParsedSchema.IS_EXACT, true);
            case MAP -> Map.of("values", of(schema.valueSchema()));
            case STRING, BYTES ->
                schema.name() == null || Embedded.is(schema)
                        ? Map.of("type", schema.type().getName(), ParsedSchema.IS_EXACT, true)
                        : Map.of();
            default -> Map.of();
        };
    }

    private static Map<String, Object> of(Field field) {
        Map<String, Object> described = new HashMap<>(of(field.schema()));
        described.put("field", field.name());
        return described;
    }
}
