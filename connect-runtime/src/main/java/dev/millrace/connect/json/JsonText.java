package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import org.apache.kafka.common.utils.Utils;

/** Sets up Jackson as Kafka's converter does, and reads its other encodings than UTF-8. */
final class JsonText {

    static final JsonFactory RECORDS = factory(StreamReadConstraints.DEFAULT_MAX_DEPTH);

    /** For the content of an envelope, which is the first level of nesting. */
    static final JsonFactory ENVELOPED = factory(StreamReadConstraints.DEFAULT_MAX_DEPTH - 1);

    private JsonText() {}

    private static JsonFactory factory(int depthMax) {
        return JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
                .disable(JsonFactory.Feature.CHARSET_DETECTION)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(depthMax)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(depthMax)
                        .build())
                .build();
    }

    /** Returns the text in UTF-8 without a byte order mark; the same array if it has that form. */
    static byte[] toUtf8(byte[] json) throws IOException {
        if (json.length < 2 || (json[0] > 0 && json[1] != 0)) {
            return json;
        }
        // Jackson only detects the encoding, which needs no buffers or limits. Its decoding replaces broken characters.
        var context = new IOContext(null, null, null, null, ContentReference.unknown(), false);
        var encoding = new ByteSourceJsonBootstrapper(context, json, 0, json.length).detectEncoding();
        CharBuffer text = Charset.forName(encoding.getJavaName()).newDecoder().decode(ByteBuffer.wrap(json));
        text.position(text.hasRemaining() && text.get(0) == '\uFEFF' ? 1 : 0);
        return Utils.toArray(UTF_8.newEncoder().encode(text));
    }
}
