package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.contract.problem.Text;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Explains rows with bytes that are invalid in the charset. */
final class BadBytes {

    private BadBytes() {}

    static Text problem(byte[] bytes, int start, int length, Charset charset) {
        String likely = charset.equals(StandardCharsets.UTF_8)
                ? ", " + likelyCharset(bytes, start, length)
                : " to that of the file";
        return Text.format(
                "bytes that are not {}: set {csv.file.charset}{}, or {csv.encoding.errors=replace}", charset, likely);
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
