package dev.millrace.connect.json;

import dev.millrace.connect.json.JsonInput.Token;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the schemas of envelopes, and recognizes a known one by its bytes. No JSON object starts with another, so a text can start
 * only with its predecessor in byte order. Thread-safe.
 */
final class ReadSchemas {

    static final int BYTES_MAX = 4 << 20;

    private static final class Known {
        private final byte[] text;
        private final Plan plan;

        Known(byte[] text, Plan plan) {
            this.text = text;
            this.plan = plan;
        }
    }

    private final SchemaReader reader;
    private final int schemasMax;
    private final NavigableMap<ByteBuffer, Known> byText = new TreeMap<>();
    private long bytes;
    private volatile @Nullable Known last;

    ReadSchemas(SchemaReader reader, int schemasMax) {
        this.reader = reader;
        this.schemasMax = schemasMax;
    }

    /** Reads the next value as a schema, or as null. */
    @Nullable
    Plan read(JsonInput json, Place place) {
        if (json.peek() == Token.NULL) {
            json.skipValue(place);
            return null;
        }
        Known known = last;
        if (known == null || !json.skip(known.text)) {
            known = predecessor(json.rest());
            if (known == null || !json.skip(known.text)) {
                known = add(parse(json, place));
            }
            last = known;
        }
        return known.plan;
    }

    private synchronized @Nullable Known predecessor(ByteBuffer text) {
        Map.Entry<ByteBuffer, Known> entry = byText.floorEntry(text);
        return entry == null ? null : entry.getValue();
    }

    private Known parse(JsonInput json, Place place) {
        ByteBuffer rest = json.rest();
        json.skipValue(place);
        byte[] text = new byte[json.position() - rest.position()];
        rest.get(text);
        return new Known(text, Plan.of(reader.read(text)));
    }

    /** A full cache starts again. */
    private synchronized Known add(Known known) {
        if (byText.size() >= schemasMax || bytes + known.text.length > BYTES_MAX) {
            byText.clear();
            bytes = 0;
        }
        if (byText.put(ByteBuffer.wrap(known.text), known) == null) {
            bytes += known.text.length;
        }
        return known;
    }
}
