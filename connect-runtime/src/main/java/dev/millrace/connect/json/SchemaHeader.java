package dev.millrace.connect.json;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the header with the schema of plain JSON, which streams jobs use too: the CRC-32 of the JSON in eight hexadecimal
 * digits, then the schema as an envelope has it. Programs copy headers to other values, which the checksum reveals. Thread-safe.
 */
public final class SchemaHeader {

    /** The converter's setting that has it write the header. */
    public static final String SETTING = "schema.header";

    private static final int CHECKSUM_CHARS = 8;

    private record Known(byte[] schema, @Nullable Plan plan) {}

    private final SchemaReader reader;
    private final String name;
    private volatile @Nullable Known last;

    /** @param part "key" or "value" */
    SchemaHeader(SchemaReader reader, String part) {
        this.reader = reader;
        this.name = "__" + part + "_schema";
    }

    /** Returns whether a header of this name belongs to the key or value, and not to the record. */
    public static boolean isNamed(String header) {
        return header.equals("__key_schema") || header.equals("__value_schema");
    }

    void write(Headers headers, byte[] json, byte[] schema) {
        byte[] header = Arrays.copyOf(checksum(json), CHECKSUM_CHARS + schema.length);
        System.arraycopy(schema, 0, header, CHECKSUM_CHARS, schema.length);
        headers.add(name, header);
    }

    /** Returns the plan for a key or value, or null if no header describes it. */
    @Nullable
    Plan planFor(Headers headers, byte[] json) throws IOException {
        Header found = headers.lastHeader(name);
        byte[] header = found == null ? null : found.value();
        if (header == null
                || header.length <= CHECKSUM_CHARS
                || !Arrays.equals(header, 0, CHECKSUM_CHARS, checksum(json), 0, CHECKSUM_CHARS)) {
            return null;
        }
        Known known = last;
        if (known == null
                || !Arrays.equals(header, CHECKSUM_CHARS, header.length, known.schema, 0, known.schema.length)) {
            byte[] schema = Arrays.copyOfRange(header, CHECKSUM_CHARS, header.length);
            known = new Known(schema, reader.plan(schema));
            last = known;
        }
        return known.plan;
    }

    private static byte[] checksum(byte[] json) {
        var crc = new CRC32();
        crc.update(json);
        return HexFormat.of().toHexDigits((int) crc.getValue()).getBytes(StandardCharsets.US_ASCII);
    }
}
