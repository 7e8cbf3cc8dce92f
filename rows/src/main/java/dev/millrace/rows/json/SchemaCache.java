package dev.millrace.rows.json;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the plans of the schemas that records carry, by their text.
 *
 * @param <P> an adapter's plan for a schema
 */
public final class SchemaCache<P> {
    public static final int BYTES_MAX = 4 << 20;

    /** Prepares a schema for many records. */
    @FunctionalInterface
    public interface Compiler<P> {
        /** Returns null for JSON that is no schema. */
        @Nullable
        P compile(byte[] schema) throws IOException;
    }

    record Known<P>(byte[] text, @Nullable P plan) {}

    private final Compiler<P> compiler;
    private final int schemasMax;
    private final NavigableMap<byte[], Known<P>> byText = new TreeMap<>(Arrays::compare);
    private long bytes;
    private volatile @Nullable Known<P> last;

    public SchemaCache(Compiler<P> compiler, int schemasMax) {
        this.compiler = compiler;
        this.schemasMax = schemasMax;
    }

    /** Returns the plan for the schema in a {@link SchemaHeader}. */
    public @Nullable P ofHeader(byte[] header) throws IOException {
        int start = SchemaHeader.CHECKSUM_CHARS;
        Known<P> known = last;
        if (known == null || !Arrays.equals(header, start, header.length, known.text, 0, known.text.length)) {
            byte[] schema = Arrays.copyOfRange(header, start, header.length);
            known = of(schema, schema);
            last = known;
        }
        return known.plan;
    }

    /** Returns the entry whose text starts a record. No text starts with another, so only the record's predecessor can. */
    @Nullable
    Known<P> starting(byte[] record) {
        Known<P> known = last;
        if (known == null || !starts(known.text, record)) {
            known = floor(record);
            if (known == null || !starts(known.text, record)) {
                return null;
            }
            last = known;
        }
        return known;
    }

    /** Returns the entry for a text that holds a schema. */
    Known<P> of(byte[] text, byte[] schema) throws IOException {
        Known<P> known = floor(text);
        if (known == null || !Arrays.equals(known.text, text)) {
            known = new Known<>(text, compiler.compile(schema));
            add(known);
        }
        return known;
    }

    private static boolean starts(byte[] text, byte[] record) {
        return record.length > text.length && Arrays.equals(text, 0, text.length, record, 0, text.length);
    }

    private synchronized @Nullable Known<P> floor(byte[] text) {
        Map.Entry<byte[], Known<P>> entry = byText.floorEntry(text);
        return entry == null ? null : entry.getValue();
    }

    /** A full cache starts again. */
    private synchronized void add(Known<P> known) {
        if (byText.size() >= schemasMax || bytes + known.text.length > BYTES_MAX) {
            byText.clear();
            bytes = 0;
        }
        if (byText.put(known.text, known) == null) {
            bytes += known.text.length;
        }
    }
}
