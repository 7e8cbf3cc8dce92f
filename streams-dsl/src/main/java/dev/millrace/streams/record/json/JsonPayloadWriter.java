package dev.millrace.streams.record.json;

import dev.millrace.rows.json.Envelopes;
import dev.millrace.rows.json.JsonEncoder;
import dev.millrace.rows.json.JsonOutput;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.streams.record.mapping.Shape;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the values of one shape as JSON. */
public final class JsonPayloadWriter {
    private final JsonOutput output = new JsonOutput(JsonText.FACTORY);
    private final JsonEncoder encoder;
    private final byte[] schema;
    private final byte @Nullable [] envelope;

    /** @param enveloped whether the schema is in Connect's envelope around each value, else in {@link #header} */
    public JsonPayloadWriter(Shape shape, boolean enveloped) {
        String text = schemaOf(shape);
        this.encoder = JsonWriters.of(shape, !enveloped);
        this.schema = text.getBytes(StandardCharsets.UTF_8);
        this.envelope = enveloped ? Envelopes.prefix(text) : null;
    }

    /** Returns the schema as Connect's envelope has it. */
    public static String schemaOf(Shape shape) {
        return JsonText.textOf(ConnectSchema.describe(shape, false));
    }

    public byte[] write(Object value) {
        return JsonText.write(output, envelope, encoder, value);
    }

    /** Returns the {@link SchemaHeader} of plain JSON. */
    public byte[] header(byte[] json) {
        return SchemaHeader.of(json, schema);
    }
}
