package dev.millrace.connector.storage.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The charset of a file and the position of its text. Derived from the first few bytes, so that a growing file keeps it.
 *
 * @param textOffset after the byte order marks; some programs write two
 */
public record FileEncoding(Charset charset, int textOffset) {

    private static final int[] UTF_8_MARK = {0xEF, 0xBB, 0xBF};
    private static final int[] UTF_16LE_MARK = {0xFF, 0xFE};
    private static final int[] UTF_16BE_MARK = {0xFE, 0xFF};
    private static final int[] UTF_32LE_MARK = {0xFF, 0xFE, 0, 0};
    private static final int[] UTF_32BE_MARK = {0, 0, 0xFE, 0xFF};

    /**
     * Detects the encoding. A byte order mark overrides the setting, since no text of another charset begins with one.
     *
     * @param head the file's first bytes
     * @param configured for files without a mark
     * @throws IllegalArgumentException for UTF-32, which is not supported
     */
    public static FileEncoding of(byte[] head, Charset configured) {
        if (startsWith(head, 0, UTF_32LE_MARK) || startsWith(head, 0, UTF_32BE_MARK)) {
            throw new IllegalArgumentException("is written in UTF-32; convert it, e.g. iconv -f UTF-32 -t UTF-8");
        }
        if (startsWith(head, 0, UTF_8_MARK)) {
            return new FileEncoding(StandardCharsets.UTF_8, marksEnd(head, UTF_8_MARK));
        }
        if (startsWith(head, 0, UTF_16LE_MARK)) {
            return new FileEncoding(StandardCharsets.UTF_16LE, marksEnd(head, UTF_16LE_MARK));
        }
        if (startsWith(head, 0, UTF_16BE_MARK)) {
            return new FileEncoding(StandardCharsets.UTF_16BE, marksEnd(head, UTF_16BE_MARK));
        }
        return new FileEncoding(withoutMark(head, configured), 0);
    }

    /** Detects UTF-16 by the zero bytes of two ASCII characters. Text in other charsets contains no zeros. */
    private static Charset withoutMark(byte[] head, Charset configured) {
        boolean isNamed = CharsetBytes.isUtf16(configured) && !configured.equals(StandardCharsets.UTF_16);
        if (!isNamed && head.length >= 4) {
            if (head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0) {
                return StandardCharsets.UTF_16LE;
            }
            if (head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0) {
                return StandardCharsets.UTF_16BE;
            }
        }
        return configured.equals(StandardCharsets.UTF_16) ? StandardCharsets.UTF_16BE : configured;
    }

    private static int marksEnd(byte[] head, int... mark) {
        int end = 0;
        while (startsWith(head, end, mark)) {
            end += mark.length;
        }
        return end;
    }

    private static boolean startsWith(byte[] head, int from, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (from + i >= head.length || (head[from + i] & 0xff) != mark[i]) {
                return false;
            }
        }
        return true;
    }
}
