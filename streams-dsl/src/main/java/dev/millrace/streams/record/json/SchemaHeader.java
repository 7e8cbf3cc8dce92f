package dev.millrace.streams.record.json;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The header with the schema of plain JSON, as jobs and Millrace's JSON converter write it. It starts with the CRC-32 of the JSON in hexadecimal
 * digits, so that a reader can ignore a header that a program has copied to another value.
 */
public final class SchemaHeader {

    static final int CHECKSUM_CHARS = 8;

    private SchemaHeader() {}

    public static String name(boolean isKey) {
        return isKey ? "__key_schema" : "__value_schema";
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

    static byte[] of(byte[] json, byte[] schema) {
        return ByteBuffer.allocate(CHECKSUM_CHARS + schema.length)
                .put(checksum(json))
                .put(schema)
                .array();
    }

    private static byte[] checksum(byte[] json) {
        var crc = new CRC32();
        crc.update(json);
        return HexFormat.of().toHexDigits((int) crc.getValue()).getBytes(StandardCharsets.US_ASCII);
    }
}
