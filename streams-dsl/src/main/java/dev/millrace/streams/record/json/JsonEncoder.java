package dev.millrace.streams.record.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.streams.record.json.JsonWriters.JsonWriter;
import dev.millrace.streams.record.mapping.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the values of one shape as JSON. One thread only. */
public final class JsonEncoder {

    /** A buffer that a larger value has grown is not kept. */
    private static final int KEPT_BYTES_MAX = 64 * 1024;

    private final JsonWriter writer;
    private final boolean enveloped;
    private final byte[] schema;
    private final byte[] prefix;

    /** Null after a failure, which leaves the generator within a value. */
    private @Nullable Output spare;

    private record Output(ByteArrayOutputStream bytes, JsonGenerator json) {}

    /** @param enveloped whether the schema is in Connect's envelope around each value, else in {@link #header} */
    public JsonEncoder(Shape shape, boolean enveloped) {
        String text = JsonText.textOf(ConnectSchema.describe(shape, false));
        this.writer = JsonWriters.of(shape, !enveloped);
        this.enveloped = enveloped;
        this.schema = text.getBytes(StandardCharsets.UTF_8);
        this.prefix = ("{\"schema\":" + text + ",\"payload\":").getBytes(StandardCharsets.UTF_8);
    }

    public byte[] write(Object value) {
        try {
            Output output = takeOutput();
            if (enveloped) {
                output.bytes.writeBytes(prefix);
            }
            writer.write(value, output.json);
            output.json.flush();
            if (enveloped) {
                output.bytes.write('}');
            }
            spare = output.bytes.size() <= KEPT_BYTES_MAX ? output : null;
            return output.bytes.toByteArray();
        } catch (IOException e) {
            throw JsonText.cannotWrite(e);
        }
    }

    private Output takeOutput() throws IOException {
        Output output = spare;
        spare = null;
        if (output == null) {
            var bytes = new ByteArrayOutputStream();
            return new Output(bytes, JsonText.generator(bytes));
        }
        output.bytes.reset();
        return output;
    }

    /** Returns the {@link SchemaHeader} of plain JSON. */
    public byte[] header(byte[] json) {
        return SchemaHeader.of(json, schema);
    }
}
