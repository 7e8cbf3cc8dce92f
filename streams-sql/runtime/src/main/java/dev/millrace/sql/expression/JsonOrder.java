package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns a jsonb into a list that sorts as PostgreSQL sorts the jsonb: by its type, then by its size, then by its members. */
final class JsonOrder {
    private static final List<String> RISING_TYPES = List.of("null", "string", "number", "boolean", "array", "object");

    private JsonOrder() {}

    static List<Object> of(String text) throws ValueException {
        String normal = JsonText.normalized(text);
        // At the top level, PostgreSQL puts an empty array before all else.
        return normal.equals("[]") ? List.of() : ofMember(normal);
    }

    private static List<Object> ofMember(String text) throws ValueException {
        JsonText json = JsonText.of(text);
        List<Object> parts = new ArrayList<>();
        parts.add((long) RISING_TYPES.indexOf(json.type()));
        parts.add((long) json.members().size());
        if (json.isScalar()) {
            parts.add(json.type().equals("number") ? Numbers.toDecimal(text) : String.valueOf(JsonText.unquoted(text)));
        }
        for (Map.Entry<String, String> member : json.members().entrySet()) {
            parts.add(member.getKey());
            parts.add(ofMember(member.getValue()));
        }
        return parts;
    }
}
