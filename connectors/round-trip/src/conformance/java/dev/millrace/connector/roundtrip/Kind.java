package dev.millrace.connector.roundtrip;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.roundtrip.Database.Product;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Makes random values of a column type, and says which stored values are equal. Uses no code of the connectors. */
enum Kind {
    BOOLEAN,
    INT,
    FLOAT,
    DECIMAL,
    TEXT,
    BYTES,
    DATE,
    TIME,
    TIMESTAMP,
    JSON,
    /** Has extremes only, and is compared by the database's text. */
    OTHER;

    private static final ObjectMapper DOCUMENTS =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final int[] LETTERS = "ab Z09,;\"'\t\néß字😀".codePoints().toArray();

    /** A size of 0 stands for a type without random values. */
    boolean isRandom(List<Integer> sizes) {
        return this != JSON && this != OTHER && !((this == INT || this == BYTES) && sizes.get(0) == 0);
    }

    String literal(Random random, List<Integer> sizes, Product product) {
        int size = sizes.isEmpty() ? 0 : sizes.get(0);
        return switch (this) {
            case BOOLEAN -> random.nextBoolean() ? "TRUE" : "FALSE";
            case INT -> String.valueOf(size == 1 ? random.nextInt(2) : random.nextLong() >> (Long.SIZE - size));
            case FLOAT -> {
                double number = random.nextGaussian() * Math.pow(10, random.nextInt(-20, 20));
                yield "'" + (size == Float.SIZE ? String.valueOf((float) number) : String.valueOf(number)) + "'";
            }
            case DECIMAL -> {
                BigInteger digits = new BigInteger(size * 4, random).mod(BigInteger.TEN.pow(size));
                yield new BigDecimal(random.nextBoolean() ? digits : digits.negate(), sizes.get(1)).toPlainString();
            }
            case TEXT -> {
                int[] letters = random.ints(random.nextInt(size) + 1, 0, LETTERS.length)
                        .map(index -> LETTERS[index])
                        .toArray();
                yield "'" + new String(letters, 0, letters.length).replace("'", "''") + "'";
            }
            case BYTES -> {
                byte[] bytes = new byte[random.nextInt(size) + 1];
                random.nextBytes(bytes);
                yield (product == Product.POSTGRESQL ? "'\\x" : "X'")
                        + HexFormat.of().formatHex(bytes) + "'";
            }
            case DATE -> "'" + date(random) + "'";
            case TIME -> "'" + time(random, size) + "'";
            case TIMESTAMP -> "'" + date(random) + " " + time(random, size) + "'";
            case JSON, OTHER -> throw new IllegalStateException(this + " has no random values");
        };
    }

    String inMariaDb(String column) {
        return switch (this) {
            case FLOAT -> column + " + 0e0";
            case BYTES -> "CAST(" + column + " AS BINARY)";
            default -> "CAST(" + column + " AS CHAR)";
        };
    }

    /** Returns a stored value without what only its notation adds: trailing zeros, JSON's layout, a moment's offset. */
    Object comparable(ResultSet row, int column) throws SQLException {
        String text = this == BYTES ? hex(row.getBytes(column)) : row.getString(column);
        if (text == null) {
            return null;
        }
        return switch (this) {
            case FLOAT -> row.getObject(column);
            case INT, DECIMAL ->
                // SQLite writes a REAL with 15 digits.
                text.matches("[-+.0-9Ee]+") ? number(row.getObject(column)) : text;
            case TIME -> withoutZeros(text);
            case TIMESTAMP ->
                row.getObject(column) instanceof OffsetDateTime moment
                        ? moment.toInstant()
                        : withoutZeros(text.replace('T', ' '));
            case JSON -> document(text);
            case BOOLEAN, TEXT, BYTES, DATE, OTHER -> text;
        };
    }

    private static String hex(byte[] bytes) {
        return bytes == null ? null : HexFormat.of().formatHex(bytes);
    }

    private static BigDecimal number(Object value) {
        return new BigDecimal(value.toString()).stripTrailingZeros();
    }

    private static String withoutZeros(String time) {
        return time.replaceFirst("(\\.\\d*[1-9])0+$|\\.0+$", "$1").replaceFirst("(\\d:\\d\\d):00$", "$1");
    }

    private static Object document(String text) {
        try {
            return DOCUMENTS.readTree(text);
        } catch (JsonProcessingException e) {
            return "no JSON: " + text;
        }
    }

    private static LocalDate date(Random random) {
        return LocalDate.ofEpochDay(random.nextInt(2, 24_000));
    }

    private static String time(Random random, int fractionDigits) {
        long nanosPerUnit = BigInteger.TEN.pow(9 - fractionDigits).longValueExact();
        long nanos = random.nextLong(LocalTime.MAX.toNanoOfDay());
        return DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos - nanos % nanosPerUnit));
    }
}
