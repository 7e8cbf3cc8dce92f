package dev.millrace.connector.storage.source.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/** Shortens the types in a source offset, since each commit stores them. A long text is deflated, in Base64. */
public final class OffsetText {
    private static final int PLAIN_LENGTH_MAX = 1000;
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]*+=*");

    public interface Reader {
        void read(String types) throws ValueException;
    }

    private OffsetText() {}

    /** @param text with a character that Base64 lacks */
    public static String packed(String text) {
        if (text.length() <= PLAIN_LENGTH_MAX) {
            return text;
        }
        try (var deflated = new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(UTF_8)))) {
            return Base64.getEncoder().encodeToString(deflated.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("reading memory can't fail", e);
        }
    }

    /** Passes on the text of a result of {@link #packed}. */
    public static void unpack(String stored, Reader reader) {
        try {
            reader.read(
                    BASE64.matcher(stored).matches()
                            ? inflated(Base64.getDecoder().decode(stored))
                            : stored);
        } catch (IOException | ValueException | IllegalArgumentException e) {
            throw Code.STALE_OFFSETS
                    .of("the types in a stored offset are damaged; {start-again}")
                    .toException(e);
        }
    }

    private static String inflated(byte[] deflated) throws IOException {
        try (var text = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }
}
