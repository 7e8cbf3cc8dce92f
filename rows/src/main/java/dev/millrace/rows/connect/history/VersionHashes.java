package dev.millrace.rows.connect.history;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.ValueText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Hashes keys and rows by the text of their values, so a wider type, another format or a new column of nulls changes no hash. Tables store the
 * results, so they must never change. One thread.
 */
final class VersionHashes {
    private static final ValueText TEXT = ValueText.plain(ZoneOffset.UTC);
    private static final int KEY_BYTES = 16;

    private final MessageDigest digest;

    VersionHashes() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JVM has SHA-256", e);
        }
    }

    /** The name of a key's only column does not count, so it may be renamed. */
    String ofKey(Struct key) {
        List<Field> fields = key.schema().fields();
        if (fields.size() != 1) {
            return ofAll(key, byName(key.schema()));
        }
        add(textOf(fields.get(0).schema(), Fields.value(key, fields.get(0))));
        return HexFormat.of().formatHex(digest.digest(), 0, KEY_BYTES);
    }

    /** Returns the key's hash for a row without a key. */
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
            Object value = Fields.value(row, field);
            if (value != null) {
                add(field.name());
                add(textOf(field.schema(), value));
            }
        }
        return digest.digest();
    }

    private void add(@Nullable String text) {
        digest.update((text == null ? "-" : text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    }

    private static @Nullable String textOf(Schema schema, @Nullable Object value) {
        try {
            Object java = ConnectValues.toJava(schema, value);
            return java == null
                    ? null
                    : TEXT.of(null, java instanceof BigDecimal number ? number.stripTrailingZeros() : java);
        } catch (ValueException refusedByTheSink) {
            return String.valueOf(value);
        }
    }
}
