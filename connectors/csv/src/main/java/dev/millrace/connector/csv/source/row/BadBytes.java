package dev.millrace.connector.csv.source.row;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Explains rows with bytes that are invalid in the charset. */
final class BadBytes {

    private BadBytes() {}

    static String problem(byte[] bytes, int start, int length, Charset charset) {
        String advice = charset.equals(StandardCharsets.UTF_8)
                ? "set csv.file.charset, " + likelyCharset(bytes, start, length)
                : "set csv.file.charset to that of the file";
        return "bytes that are not " + charset + ": " + advice + ", or csv.encoding.errors=replace";
    }

    /** Western text has single letters beyond ASCII; all other scripts have several in a row. */
    private static String likelyCharset(byte[] bytes, int start, int length) {
        int alone = 0;
        int together = 0;
        for (int i = start; i < start + length; i++) {
            boolean hasNeighbour = (i > start && bytes[i - 1] < 0) || (i + 1 < start + length && bytes[i + 1] < 0);
            if (bytes[i] < 0 && hasNeighbour) {
                together++;
            } else if (bytes[i] < 0) {
                alone++;
            }
        }
        return alone >= together
                ? "most likely to windows-1252"
                : "for instance to windows-1251, Shift_JIS, GBK, Big5 or EUC-KR";
    }
}
