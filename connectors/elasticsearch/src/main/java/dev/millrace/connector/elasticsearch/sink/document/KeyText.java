package dev.millrace.connector.elasticsearch.sink.document;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.ValueText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Makes the text of keys and fields for ids and index names. These are stored, so the forms must never change. */
final class KeyText {

    /** The longest id that Elasticsearch accepts. */
    private static final int ID_BYTES_MAX = 512;

    private static final String DIGEST = "sha256:";

    private KeyText() {}

    /** Returns the id for a key. A key of one field has the id of that field's value. */
    static String id(@Nullable Schema schema, Object key) throws BadRowException {
        String id;
        try {
            id = key instanceof Struct groups
                            && ResultKey.NAME.equals(groups.schema().name())
                    ? ofGroups(groups)
                    : text(schema, key);
        } catch (ValueException e) {
            throw BadRowException.of("the key can't be an id: {}; set {key.ignore=true}", e.getMessage());
        }
        int length = id.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > ID_BYTES_MAX) {
            throw new BadRowException("the key has " + length + " bytes, and an id has 1 to " + ID_BYTES_MAX);
        }
        return id;
    }

    /** The key of a query's result may be null, empty or long. Its id is a digest then. */
    private static String ofGroups(Struct key) throws ValueException {
        List<Field> fields = key.schema().fields();
        Object first = Fields.value(key, fields.get(0));
        String id = fields.size() == 1 && (first == null || first instanceof Map) ? "" : text(key.schema(), key);
        if (!id.isEmpty() && id.getBytes(StandardCharsets.UTF_8).length <= ID_BYTES_MAX && !id.startsWith(DIGEST)) {
            return id;
        }
        return DIGEST + DigestUtils.sha256Hex(of(key.schema(), key));
    }

    private static String text(@Nullable Schema schema, Object key) throws ValueException {
        if (key instanceof Struct struct && struct.schema().fields().size() == 1) {
            Field field = struct.schema().fields().get(0);
            return field(field.name(), field.schema(), Fields.value(struct, field));
        }
        if (key instanceof Map<?, ?> map && map.size() == 1) {
            Map.Entry<?, ?> entry = map.entrySet().iterator().next();
            return field(String.valueOf(entry.getKey()), null, entry.getValue());
        }
        return of(schema, key);
    }

    private static String field(String name, @Nullable Schema schema, @Nullable Object value) throws ValueException {
        try {
            if (value == null) {
                throw new ValueException("is null");
            }
            return of(schema, value);
        } catch (ValueException e) {
            throw e.in(name);
        }
    }

    /** Returns text and numbers as they are, whatever they stand for, and several fields as JSON with sorted names. */
    static String of(@Nullable Schema schema, Object value) throws ValueException {
        if (value instanceof String || value instanceof Number || value instanceof Boolean) {
            return value.toString();
        }
        Object sorted = sorted(ConnectValues.toJava(schema, value));
        if (sorted == null || (sorted instanceof Map<?, ?> fields && fields.isEmpty())) {
            throw new ValueException("has no fields");
        }
        return ValueText.COMPACT.of(null, sorted);
    }

    private static @Nullable Object sorted(@Nullable Object value) throws ValueException {
        if (value instanceof List<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Object element : list) {
                elements.add(sorted(element));
            }
            return elements;
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> fields = new TreeMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                fields.put(DocumentJson.name(null, entry.getKey()), sorted(entry.getValue()));
            }
            return fields;
        }
        return value;
    }
}
