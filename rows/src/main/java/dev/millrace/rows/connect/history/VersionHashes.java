package dev.millrace.rows.connect.history;

import dev.millrace.rows.MessageDigests;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.ValueText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Hashes keys and rows by the text of their values, so a wider number, another format or a new column of nulls changes no hash. Tables store the
 * results, so they must never change. One thread.
 */
final class VersionHashes {
    private static final ValueText TEXT = ValueText.plain(ZoneOffset.UTC);
    private static final int KEY_BYTES = 16;
    private static final byte[] TEXT_MARK = {'"'};
    private static final byte[] NO_MARK = {};

    private final MessageDigest digest = MessageDigests.sha256();

    /** The name of a key's only column does not count, so it may be renamed. */
    String ofKey(Struct key) {
        List<Field> fields = key.schema().fields();
        if (fields.size() != 1) {
            return ofAll(key, byName(key.schema()));
        }
        add(fields.get(0), key, false);
        return HexFormat.of().formatHex(digest.digest(), 0, KEY_BYTES);
    }

    /** Returns the key's hash from all fields of a composite key, or of a row without a key. */
    String ofAll(Struct row, List<Field> byName) {
        return HexFormat.of().formatHex(digestOf(row, byName), 0, KEY_BYTES);
    }

    /** Returns the fields in an order that no change of the table affects. */
    static List<Field> byName(Schema struct) {
        return struct.fields().stream()
                .sorted(Comparator.comparing(Field::name))
                .toList();
    }

    long ofRow(Struct row, List<Field> byName) {
        long hash = ByteBuffer.wrap(digestOf(row, byName)).getLong();
        return hash == Version.KEYLESS || hash == Version.DELETE ? ~hash : hash;
    }

    private byte[] digestOf(Struct row, List<Field> byName) {
        for (Field field : byName) {
            if (Fields.value(row, field) != null) {
                addText(field.name());
                add(field, row, true);
            }
        }
        return digest.digest();
    }

    /** @param marksText whether text differs from the value that it spells. A column that becomes text may spell its old values in another way */
    private void add(Field field, Struct row, boolean marksText) {
        Object value = Fields.value(row, field);
        try {
            Object java = canonical(field.schema(), value);
            digest.update(marksText && java instanceof String ? TEXT_MARK : NO_MARK);
            addText(java == null ? null : TEXT.of(null, java));
        } catch (ValueException refusedByTheSink) {
            addText(String.valueOf(value));
        }
    }

    private void addText(@Nullable String text) {
        digest.update((text == null ? "-" : text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    }

    /** A struct's null field is left out, since it may be a new one. A map's null is a value. */
    private static @Nullable Object canonical(@Nullable Schema schema, @Nullable Object value) throws ValueException {
        if (!ValueText.isNested(value)) {
            Object java = ConnectValues.toJava(schema, value);
            if (java instanceof Float number) {
                return number.doubleValue();
            }
            return java instanceof BigDecimal number ? number.stripTrailingZeros() : java;
        }
        if (value instanceof Collection<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Object element : list) {
                elements.add(canonical(Fields.valueSchema(schema), element));
            }
            return elements;
        }
        Map<String, @Nullable Object> sorted = new TreeMap<>();
        if (value instanceof Struct struct) {
            for (Field field : struct.schema().fields()) {
                sorted.put(field.name(), canonical(field.schema(), Fields.value(struct, field)));
            }
            sorted.values().removeIf(Objects::isNull);
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                sorted.put(
                        entry.getKey() == null ? "null" : TEXT.of(Fields.keySchema(schema), entry.getKey()),
                        canonical(Fields.valueSchema(schema), entry.getValue()));
            }
        }
        return sorted;
    }
}
