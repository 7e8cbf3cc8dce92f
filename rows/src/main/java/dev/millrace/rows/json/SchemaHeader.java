package dev.millrace.rows.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The header with the schema of plain JSON: the CRC-32 of the JSON in eight hexadecimal digits, then the schema as an envelope has
 * it. Programs copy headers to other values, which the checksum reveals.
 */
public final class SchemaHeader {
    static final int CHECKSUM_CHARS = 8;

    private SchemaHeader() {}

    public static String name(boolean isKey) {
        return isKey ? "__key_schema" : "__value_schema";
    }

    /** Returns whether a header of this name belongs to the key or value, and not to the record. */
    public static boolean isNamed(String header) {
        return header.equals(name(true)) || header.equals(name(false));
    }

    public static byte[] of(byte[] json, byte[] schema) {
        byte[] header = Arrays.copyOf(checksum(json), CHECKSUM_CHARS + schema.length);
        System.arraycopy(schema, 0, header, CHECKSUM_CHARS, schema.length);
        return header;
    }

    /** Returns the header that describes a key or value, or null. */
    public static byte @Nullable [] find(@Nullable Headers headers, boolean isKey, byte[] json) {
        Header found = headers == null ? null : headers.lastHeader(name(isKey));
        byte[] header = found == null ? null : found.value();
        return header != null
                        && header.length > CHECKSUM_CHARS
                        && Arrays.equals(header, 0, CHECKSUM_CHARS, checksum(json), 0, CHECKSUM_CHARS)
                ? header
                : null;
    }

    private static byte[] checksum(byte[] json) {
        var crc = new CRC32();
        crc.update(json);
        return HexFormat.of().toHexDigits((int) crc.getValue()).getBytes(StandardCharsets.US_ASCII);
    }
}
