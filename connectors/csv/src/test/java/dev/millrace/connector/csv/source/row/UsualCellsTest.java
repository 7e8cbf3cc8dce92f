package dev.millrace.connector.csv.source.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.TimeFormat;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsualCellsTest {

    private static final int CELLS = 4_000;

    @ParameterizedTest
    @ValueSource(strings = {"int32", "int64", "float64", "decimal(0)", "decimal(2)", "decimal(20)"})
    void reads_a_number_as_its_type_does(String name) throws MalformedRowException {
        for (NumberSymbols symbols :
                List.of(NumberSymbols.PLAIN, new NumberSymbols('.', ','), new NumberSymbols(',', '.'))) {
            compare(FieldType.of(name, null, symbols), UsualCellsTest::number);
            if (new FoundType(name, null).isNumber()) {
                compare(
                        FoundCells.type(new FoundType(name, null), "a", ZoneOffset.UTC, symbols, false),
                        UsualCellsTest::number);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"date", "timestamp"})
    void reads_a_time_as_its_type_does(String name) throws MalformedRowException {
        for (ZoneId zone : List.of(ZoneId.of("UTC"), ZoneOffset.ofHoursMinutes(-3, -30))) {
            compare(
                    FieldType.of(name, TimeFormat.of(TimeFormat.ISO_8601, zone), NumberSymbols.PLAIN),
                    UsualCellsTest::time);
            compare(
                    FoundCells.type(new FoundType(name, null), "a", zone, NumberSymbols.PLAIN, false),
                    UsualCellsTest::time);
        }
    }

    @Test
    void leaves_times_to_their_type_where_the_zone_or_the_format_decides() {
        for (TimeFormat format : List.of(
                TimeFormat.of(TimeFormat.ISO_8601, ZoneId.of("Europe/Berlin")),
                TimeFormat.firstOf(List.of("yyyy-dd-MM HH:mm:ss", TimeFormat.ISO_8601), ZoneOffset.UTC))) {
            assertThat(usual(FieldType.of("timestamp", format, NumberSymbols.PLAIN), "2024-03-01 10:15:30"))
                    .isNull();
        }
    }

    private static void compare(FieldType type, Function<Random, String> cells) throws MalformedRowException {
        Random random = new Random(1);
        int read = 0;
        for (int i = 0; i < CELLS; i++) {
            String cell = damaged(cells.apply(random), random);
            Object value = usual(type, cell);
            if (value != null) {
                read++;
                assertThat(value).as(cell).isEqualTo(type.value(type.schema(false), cell));
            }
        }
        assertThat(read).isGreaterThan(CELLS / 50);
    }

    private static Object usual(FieldType type, String cell) {
        byte[] bytes = ("1" + cell + "1").getBytes(StandardCharsets.UTF_8);
        return type.usual().value(bytes, 1, bytes.length - 1);
    }

    private static String number(Random random) {
        return pick(random, "", "", "-")
                + digits(random, 1 + random.nextInt(random.nextBoolean() ? 3 : 21))
                + pick(random, "", "." + digits(random, random.nextInt(4)), "," + digits(random, random.nextInt(14)));
    }

    private static String time(Random random) {
        String date = "%s-%02d-%02d".formatted(digits(random, 4), random.nextInt(14), random.nextInt(33));
        String time = "%02d:%02d:%02d".formatted(random.nextInt(25), random.nextInt(61), random.nextInt(61));
        return random.nextInt(3) == 0
                ? date
                : date
                        + pick(random, " ", "T")
                        + time
                        + pick(random, "", "." + digits(random, 3), "." + digits(random, random.nextInt(11)))
                        + pick(random, "", "", "Z", "+01", "-09:30", "+18:00");
    }

    private static String digits(Random random, int count) {
        StringBuilder digits = new StringBuilder();
        for (int i = 0; i < count; i++) {
            digits.append(random.nextInt(3) == 0 ? 0 : random.nextInt(10));
        }
        return digits.toString();
    }

    private static String damaged(String cell, Random random) {
        int at = random.nextInt(5 * cell.length());
        return at >= cell.length()
                ? cell
                : cell.substring(0, at)
                        + pick(random, "", " ", "-", "+", ".", ",", "e", "0", "٣")
                        + cell.substring(at + random.nextInt(2));
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
