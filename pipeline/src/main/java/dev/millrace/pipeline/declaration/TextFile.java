package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads text as editors and shells save it: UTF-8, or UTF-16 with a byte order mark. */
public final class TextFile {
    private TextFile() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws PipelineException when the file can't be read or has another encoding
     */
    public static String read(Path file) {
        try {
            return decode(bytes(file));
        } catch (CharacterCodingException e) {
            throw new PipelineException(file + ": not UTF-8: save the file with that encoding", e);
        }
    }

    /** Reads like {@link #read}, and accepts ISO-8859-1, the charset of Java's properties. */
    static String readOrLatin1(Path file) {
        byte[] bytes = bytes(file);
        try {
            return decode(bytes);
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new PipelineException(
                    file + ": can't be read (" + e.getClass().getSimpleName() + "): check its name and permissions", e);
        }
    }

    private static String decode(byte[] bytes) throws CharacterCodingException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        boolean utf16 = bytes.length >= 2 && (buffer.getChar(0) == 0xFEFF || buffer.getChar(0) == 0xFFFE);
        String text = (utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .decode(buffer)
                .toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
