package dev.millrace.connector.jdbc.mysql.log;

import com.github.shyiko.mysql.binlog.event.deserialization.AbstractRowsEventDataDeserializer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Decodes cells to the values that a query reads, in the forms that the source's dialect takes from a log. */
final class Values {

    private static final Pattern ZERO_GROUPS = Pattern.compile("(^|:)0(:0)*(:|$)");

    private final Charsets charsets;
    private final boolean showsNegativeZero;

    Values(Server server) {
        charsets = new Charsets(server);
        showsNegativeZero = !server.isMariaDb();
    }

    Function<Bytes, Object> decoder(DeclaredColumn column, TableMap.Format format) {
        int size = format.size();
        int detail = format.detail();
        return switch (format.type()) {
            case TINY, SHORT, INT24, LONG, LONGLONG ->
                integer(size, column.declaration().contains("unsigned"));
            case NEWDECIMAL ->
                in -> AbstractRowsEventDataDeserializer.asBigDecimal(detail & 0xFF, detail >> 8, in.toArray());
            case FLOAT -> in -> (float) shown(Float.intBitsToFloat(in.integer(4)), -1);
            case DOUBLE -> in -> shown(Double.longBitsToDouble(in.littleEndian(8)), column.scale());
            case BIT -> detail == 1 ? in -> in.littleEndian(1) : Bytes::toArray;
            case YEAR -> in -> year(in.integer(1));
            case DATE -> TimeTexts::date;
            case TIME_V2 -> in -> TimeTexts.time(TimeTexts.packed(in, 3), detail);
            case DATETIME_V2 -> in -> TimeTexts.dateTime(TimeTexts.packed(in, 5), detail);
            case TIMESTAMP_V2 -> in -> TimeTexts.timestamp(in, detail);
            case ENUM -> label(column.labels(), size);
            case SET -> labels(column.labels());
            case JSON -> JsonText::of;
            default -> string(column, detail);
        };
    }

    private static Function<Bytes, Object> integer(int size, boolean isUnsigned) {
        int shift = isUnsigned ? 0 : 64 - 8 * size;
        return isUnsigned && size == 8
                ? in -> new BigDecimal(Long.toUnsignedString(in.littleEndian(size)))
                : in -> (in.littleEndian(size) << shift) >> shift;
    }

    /** A query rounds a DOUBLE(M,D) to its scale. */
    private double shown(double number, int scale) {
        if (number == 0) {
            return showsNegativeZero ? number : 0;
        }
        return scale < 0
                ? number
                : new BigDecimal(number).setScale(scale, RoundingMode.HALF_EVEN).doubleValue();
    }

    private static long year(int stored) {
        return stored == 0 ? 0 : 1900L + stored;
    }

    private static Function<Bytes, Object> label(List<String> labels, int size) {
        return in -> {
            int number = in.integer(size);
            return number == 0 || number > labels.size() ? "" : labels.get(number - 1);
        };
    }

    /** The server writes no comma behind an empty first label. */
    private static Function<Bytes, Object> labels(List<String> labels) {
        return in -> in.bits(labels.size()).stream()
                .mapToObj(labels::get)
                .dropWhile(String::isEmpty)
                .collect(Collectors.joining(","));
    }

    /** The log leaves out the padding of a type with a fixed length. */
    private Function<Bytes, Object> string(DeclaredColumn column, int length) {
        Function<Bytes, Bytes> whole = in -> new Bytes(Arrays.copyOf(in.toArray(), length));
        return switch (column.type()) {
            case "binary" -> whole.andThen(Bytes::toArray);
            case "uuid" -> whole.andThen(in -> new UUID(in.bigEndian(8), in.bigEndian(8)).toString());
            case "inet4" -> whole.andThen(Values::inet4);
            case "inet6" -> whole.andThen(Values::inet6);
            default -> charsets.decoder(column.charset()).andThen(value -> padded(value, column.padding()));
        };
    }

    private static Object padded(Object value, int length) {
        return length > 0 && value instanceof String text
                ? text + " ".repeat(length - text.codePointCount(0, text.length()))
                : value;
    }

    private static String inet4(Bytes in) {
        return in.integer(1) + "." + in.integer(1) + "." + in.integer(1) + "." + in.integer(1);
    }

    /** Unlike RFC 5952, MariaDB also shortens a single group of zeros. */
    private static String inet6(Bytes in) {
        String text = IntStream.range(0, 8)
                .mapToObj(i -> Long.toHexString(in.ahead(2 * i).bigEndian(2)))
                .collect(Collectors.joining(":"));
        if (text.matches("(0:){5}(ffff|0:[^0]).*")) {
            return (text.startsWith("ffff", 10) ? "::ffff:" : "::") + inet4(in.ahead(12));
        }
        return ZERO_GROUPS
                .matcher(text)
                .results()
                .max(Comparator.comparingInt(gap -> gap.start(3) - gap.end(1)))
                .map(gap -> text.substring(0, gap.start()) + "::" + text.substring(gap.end()))
                .orElse(text);
    }
}
