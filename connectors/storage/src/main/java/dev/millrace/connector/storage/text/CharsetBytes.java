package dev.millrace.connector.storage.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Determines whether separators, quotes and line ends can be found in a charset's bytes before they are decoded. */
public final class CharsetBytes {

    /**
     * Lower second bytes are ASCII digits of GB18030. Line ends and the usual separators are lower too, and no charset
     * reuses them.
     */
    public static final int TRAIL_BYTE_MIN = 0x40;

    private static final int ASCII_MAX = 0x7E;
    private static final String ASCII = " \t\n\r\",;|'\\09azAZ";
    /** Japanese, Korean, Chinese and Greek letters: each multi-byte charset has one of them. */
    private static final String[] SAMPLES = {"\u3042", "\uAC00", "\u4E2D", "\u03B1"};

    private CharsetBytes() {}

    public static boolean isUtf16(Charset charset) {
        return charset.name().toUpperCase(Locale.ROOT).startsWith("UTF-16");
    }

    /** Returns whether an ASCII byte is an ASCII character, except for second bytes after {@link #leadBytes}. */
    public static boolean extendsAscii(Charset charset) {
        if (!charset.canEncode() || !new String(ASCII.getBytes(charset), StandardCharsets.US_ASCII).equals(ASCII)) {
            return false;
        }
        for (String sample : SAMPLES) {
            // ISO-2022 switches to another character set and writes it with ASCII bytes.
            if (charset.newEncoder().canEncode(sample) && sample.getBytes(charset)[0] >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the first bytes of characters whose second byte may look like ASCII: in Shift_JIS, GBK, Big5 and similar
     * charsets, a backslash or a vertical bar may be half of a letter.
     */
    public static boolean[] leadBytes(Charset charset) {
        boolean[] lead = new boolean[256];
        if (charset.equals(StandardCharsets.UTF_8) || charset.newEncoder().maxBytesPerChar() < 2) {
            return lead;
        }
        CharsetDecoder decoder = charset.newDecoder();
        for (int first = ASCII_MAX + 2; first < lead.length; first++) {
            for (int second = TRAIL_BYTE_MIN; second <= ASCII_MAX && !lead[first]; second++) {
                lead[first] = isOneCharacter(decoder, (byte) first, (byte) second);
            }
        }
        return lead;
    }

    private static boolean isOneCharacter(CharsetDecoder decoder, byte... bytes) {
        try {
            return decoder.decode(ByteBuffer.wrap(bytes)).length() == 1;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
