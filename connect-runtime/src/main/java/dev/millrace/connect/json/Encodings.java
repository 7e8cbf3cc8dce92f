package dev.millrace.connect.json;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Recognizes the encoding of JSON text by its byte order mark, or by the zero bytes of its first character (RFC 4627). */
final class Encodings {

    private Encodings() {}

    /** Returns the text in UTF-8 without a byte order mark; the same array if it has that form. */
    static byte[] toUtf8(byte[] json) throws CharacterCodingException {
        if (json.length < 2 || (json[0] > 0 && json[1] != 0)) {
            return json;
        }
        String text = charset(json).newDecoder().decode(ByteBuffer.wrap(json)).toString();
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).getBytes(UTF_8);
    }

    private static Charset charset(byte[] json) {
        if (json[0] == 0 || json[0] == (byte) 0xFE) {
            return json[1] == 0 ? Charset.forName("UTF-32BE") : UTF_16BE;
        }
        if (json[1] == 0 || json[1] == (byte) 0xFE) {
            return json.length >= 4 && json[2] == 0 && json[3] == 0 ? Charset.forName("UTF-32LE") : UTF_16LE;
        }
        return UTF_8;
    }
}
