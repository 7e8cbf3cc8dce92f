package dev.millrace.connect.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

/** A generator and its output, for one record after another: a new generator costs more than a small record. Not thread-safe. */
final class RecordOutput extends ByteArrayOutputStream {

    final JsonGenerator json;

    RecordOutput(JsonFactory factory) throws IOException {
        this.json = factory.createGenerator(this);
    }

    /** Returns a new array with a prefix and the generated text, and empties this output. */
    byte[] take(byte[] prefix) throws IOException {
        json.flush();
        byte[] record = Arrays.copyOf(prefix, Math.addExact(prefix.length, count));
        System.arraycopy(buf, 0, record, prefix.length, count);
        count = 0;
        return record;
    }
}
