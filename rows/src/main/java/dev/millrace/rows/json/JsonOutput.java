package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.rows.ValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Writes one record after another with the same generator: a new one costs more than a small record. */
public final class JsonOutput {
    /** A buffer that a larger record has grown is not kept. */
    private static final int SPARE_BYTES_MAX = 64 << 10;

    private static final byte[] NO_PREFIX = {};

    private final JsonFactory factory;

    /** The buffer of the record before, unless a thread is using it or that record has failed. */
    private final AtomicReference<@Nullable Buffer> spare = new AtomicReference<>();

    /** Names the place of a failure from the generator's state. */
    @FunctionalInterface
    public interface Refusal {
        RuntimeException of(ValueException cause, JsonGenerator json);
    }

    public JsonOutput(JsonFactory factory) {
        this.factory = factory;
    }

    /**
     * Returns a whole key or value.
     *
     * @param envelope the {@linkplain Envelopes#prefix start of an envelope}; null for plain JSON
     * @throws IOException if the value is nested too deeply
     */
    public byte[] write(byte @Nullable [] envelope, JsonEncoder encoder, @Nullable Object value, Refusal refusal)
            throws IOException {
        Buffer buffer = spare.getAndSet(null);
        if (buffer == null) {
            buffer = new Buffer(factory);
        }
        try {
            encoder.write(value, buffer.json);
        } catch (ValueException e) {
            throw refusal.of(e, buffer.json);
        }
        if (envelope != null) {
            buffer.json.writeRaw('}');
        }
        byte[] prefix = envelope == null ? NO_PREFIX : envelope;
        byte[] record = buffer.take(prefix);
        if (record.length - prefix.length <= SPARE_BYTES_MAX) {
            spare.setRelease(buffer);
        }
        return record;
    }

    private static final class Buffer extends ByteArrayOutputStream {
        final JsonGenerator json;

        Buffer(JsonFactory factory) throws IOException {
            this.json = factory.createGenerator(this).setRootValueSeparator(null);
        }

        /** Returns a new array with a prefix and the generated text, and empties this buffer. */
        byte[] take(byte[] prefix) throws IOException {
            json.flush();
            byte[] record = Arrays.copyOf(prefix, Math.addExact(prefix.length, count));
            System.arraycopy(buf, 0, record, prefix.length, count);
            count = 0;
            return record;
        }
    }
}
