package dev.millrace.rows.infer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.Widening;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.connect.WiderTypes.Mark;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.JsonReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The laws of the lattice for declared types, with random types and values. */
class TypeBoundsTest {

    private static final int ROUNDS = 5_000;

    private final Random random = new Random(1);

    private record Sample(Schema schema, Object value) {}

    @ParameterizedTest
    @CsvSource({
        "INT8, INT64, INT64",
        "INT64, DECIMAL, DECIMAL",
        "INT16, FLOAT32, FLOAT64",
        "FLOAT32, FLOAT32, FLOAT32",
        "DATE, LOCAL_TIMESTAMP, LOCAL_TIMESTAMP",
        "LOCAL_TIMESTAMP, TIMESTAMP, TIMESTAMP",
        "INT64, DATE, STRING",
        "ARRAY, STRING, STRING",
        "ARRAY, INT64, JSON"
    })
    void the_wider_type_is_the_same_in_either_order(ValueType one, ValueType other, ValueType wider) {
        TypeBounds first = TypeBounds.of(one);
        TypeBounds second = TypeBounds.of(other);
        assertThat(first.join(second).commonType())
                .isEqualTo(second.join(first).commonType())
                .isEqualTo(wider);
    }

    @ParameterizedTest
    @EnumSource
    void each_type_has_a_place_of_its_own(ValueType type) {
        assertThat(TypeBounds.of(type).storedType())
                .isEqualTo(TypeBounds.of(type).commonType())
                .isEqualTo(type);
    }

    @Test
    void the_join_is_idempotent_commutative_and_associative_and_holds_both_sides() {
        for (int i = 0; i < ROUNDS; i++) {
            TypeBounds a = WiderTypes.boundsOf(sample().schema());
            TypeBounds b = WiderTypes.boundsOf(sample().schema());
            TypeBounds c = WiderTypes.boundsOf(sample().schema());
            assertThat(a.join(a)).isEqualTo(a.join(TypeBounds.NO_VALUES)).isEqualTo(a);
            assertThat(a.join(b)).isEqualTo(b.join(a)).matches(both -> both.holds(a) && both.holds(b));
            assertThat(a.join(b).join(c)).isEqualTo(a.join(b.join(c)));
        }
    }

    @Test
    void each_value_of_either_type_fits_the_join_and_comes_back_unchanged() throws ValueException {
        for (int i = 0; i < ROUNDS; i++) {
            Sample one = sample();
            Sample other = sample();
            Schema wide = WiderTypes.of(one.schema(), other.schema());
            assertFits(one, wide);
            assertFits(other, wide);
        }
    }

    private static void assertFits(Sample sample, Schema wide) throws ValueException {
        Schema own = sample.schema();
        Object value = ConnectValues.toConnect(own, sample.value());
        Object widened = Widening.of(own, wide).apply(value);
        ConnectSchema.validateValue(wide, widened);
        if (widened instanceof BigDecimal decimal) {
            assertThat(decimal.precision()).isLessThanOrEqualTo(ConnectTypes.precision(wide));
        }
        Object read = ConnectValues.toJava(wide, widened);
        if (ConnectTypes.valueType(wide) == ValueType.JSON) {
            read = JsonReader.read((String) read);
        } else if (read instanceof byte[] text && !(value instanceof byte[])) {
            read = new String(text, StandardCharsets.UTF_8);
        }
        assertThat(ConnectValues.toConnect(own, read))
                .as("%s in %s", sample, wide)
                .isEqualTo(value);
    }

    private Sample sample() {
        Instant second = Instant.ofEpochSecond(random.nextInt());
        return switch (random.nextInt(22)) {
            case 0 -> of("boolean", random.nextBoolean());
            case 1 -> of("int8", (byte) random.nextInt());
            case 2 -> of("int16", (short) random.nextInt());
            case 3 -> of("int32", random.nextInt());
            case 4 -> of("int64", random.nextLong() >> 11);
            case 5 -> new Sample(Mark.LARGE.on(Schema.INT64_SCHEMA), random.nextLong());
            case 6 -> of("float32", (float) random.nextGaussian());
            case 7 -> of("float64", Math.scalb(random.nextGaussian(), random.nextInt(-99, 99)));
            case 8 -> of("decimal", BigDecimal.valueOf(random.nextLong(), random.nextInt(30)));
            case 9 -> of("string", "text " + random.nextInt());
            case 10 -> of("bytes", new byte[] {(byte) random.nextInt()});
            case 11 -> of("json", "[" + random.nextInt() + "]");
            case 12 -> of("date", LocalDate.ofInstant(second, ZoneOffset.UTC));
            case 13 -> of("time", LocalTime.ofInstant(second.plusMillis(1), ZoneOffset.UTC));
            case 14 -> of("time(6)", LocalTime.ofInstant(second.plusNanos(1_000), ZoneOffset.UTC));
            case 15 -> of("timestamp", second.plusMillis(1));
            case 16 -> of("timestamp(9)", second.plusNanos(1));
            case 17 -> of("local_timestamp(6)", second.plusNanos(1_000));
            case 18 -> of(random.nextBoolean() ? "[int32]" : "[float64]", List.of(random.nextInt()));
            default -> largestDecimal(random.nextInt(1, 30), random.nextInt(-3, 20));
        };
    }

    private static Sample of(String type, Object value) {
        return new Sample(TypeNames.optional(type), value);
    }

    private static Sample largestDecimal(int precision, int scale) {
        return new Sample(
                ConnectTypes.decimal(precision, scale).build(),
                new BigDecimal(new BigInteger("9".repeat(precision)), scale));
    }
}
