package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Decodes text. Outside Unicode the server's tables differ from Java's, so the server is asked once for each character. */
final class Charsets {

    private final Server server;
    private final Map<String, Map<Long, String>> characters = new HashMap<>();

    Charsets(Server server) {
        this.server = server;
    }

    Function<Bytes, Object> decoder(String charset) {
        return switch (charset) {
            case "", "binary" -> Bytes::toArray;
            case "utf8", "utf8mb3", "utf8mb4" -> Charsets::utf8;
            case "ucs2", "utf16" -> in -> in.text(StandardCharsets.UTF_16BE);
            case "utf16le" -> in -> in.text(StandardCharsets.UTF_16LE);
            case "utf32" -> Charsets::utf32;
            default -> in -> byCharacter(in, charset);
        };
    }

    /** The server accepts halves of surrogate pairs. A query returns the bytes of such a text. */
    static Object utf8(Bytes in) {
        String text = in.text(UTF_8);
        return text.indexOf(0xFFFD) < 0 || in.isSameAs(new Bytes(text.getBytes(UTF_8))) ? text : in.toArray();
    }

    /** Java's decoder drops a byte order mark. */
    private static String utf32(Bytes in) {
        int[] points = IntStream.range(0, in.remaining() / 4)
                .map(i -> (int) in.bigEndian(4))
                .toArray();
        return new String(points, 0, points.length);
    }

    private String byCharacter(Bytes in, String charset) {
        Map<Long, String> known = characters.computeIfAbsent(charset, name -> new HashMap<>());
        Function<Long, String> ask = code -> server.text(
                "SELECT COALESCE(CONVERT(CONVERT(UNHEX(?) USING " + charset + ") USING utf8mb4), CHAR(63))",
                Long.toHexString(code));
        StringBuilder text = new StringBuilder(in.remaining());
        while (in.remaining() > 0) {
            long first = in.littleEndian(1);
            int more = first < 0x80 ? 0 : Math.min(furtherBytes(charset, first, in), in.remaining());
            text.append(known.computeIfAbsent((first << (8 * more)) | in.bigEndian(more), ask));
        }
        return text.toString();
    }

    private static int furtherBytes(String charset, long first, Bytes rest) {
        return switch (charset) {
            case "big5", "euckr", "gb2312", "gbk" -> 1;
            case "sjis", "cp932" -> first >= 0xA0 && first < 0xE0 ? 0 : 1;
            case "ujis", "eucjpms" -> first == 0x8F ? 2 : 1;
            case "gb18030" -> rest.ahead(0).integer(1) <= '9' ? 3 : 1;
            default -> 0;
        };
    }
}
