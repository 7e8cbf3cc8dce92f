package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each type reads the text that it writes, alone and in a list. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
class TextRoundTripTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int TRIES = 500;
    private static final long MS_PER_DAY = 86_400_000;
    private static final List<ValueText> FORMS =
            List.of(ValueText.COMPACT, ValueText.plain(ZoneOffset.UTC), ValueText.plain(ZoneId.of("America/St_Johns")));

    private final Random random = new Random(SEED);

    static Stream<Schema.Type> primitives() {
        return Stream.of(Schema.Type.values()).filter(Schema.Type::isPrimitive);
    }

    @ParameterizedTest
    @MethodSource("primitives")
    void a_primitive_value_comes_back(Schema.Type type) throws ValueException {
        for (int i = 0; i < TRIES; i++) {
            assertComesBack(SchemaBuilder.type(type).build(), primitive(type));
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_logical_value_comes_back(LogicalType type) throws ValueException {
        for (Schema schema : List.of(
                ConnectTypes.builder(type).build(),
                ConnectTypes.builder(type).version(1).build())) {
            for (int i = 0; i < TRIES; i++) {
                assertComesBack(schema, logical(type, schema));
            }
        }
    }

    private static void assertComesBack(Schema schema, Object value) throws ValueException {
        Object java = ConnectValues.toJava(schema, value);
        Schema list = SchemaBuilder.array(schema).build();
        for (ValueText form : FORMS) {
            Object alone = ConnectValues.toConnect(schema, form.of(schema, value));
            List<?> listed = (List<?>) ConnectValues.toConnect(list, form.of(list, List.of(value)));
            for (Object back : List.of(ConnectValues.toConnect(schema, java), alone, listed.get(0))) {
                ConnectSchema.validateValue(schema, back);
                assertThat(ConnectValues.toJava(schema, back))
                        .as("seed %d", SEED)
                        .isEqualTo(java);
            }
        }
    }

    private Object primitive(Schema.Type type) {
        return switch (type) {
            case INT8 -> Byte.valueOf((byte) anySize());
            case INT16 -> Short.valueOf((short) anySize());
            case INT32 -> Integer.valueOf((int) anySize());
            case INT64 -> Long.valueOf(anySize());
            case FLOAT32 -> Float.valueOf(Float.intBitsToFloat(Integer.reverse((int) anySize())));
            case FLOAT64 -> Double.valueOf(Double.longBitsToDouble(Long.reverse(anySize())));
            case BOOLEAN -> Boolean.valueOf(random.nextBoolean());
            case STRING -> anyText();
            default -> BigInteger.valueOf(anySize()).toByteArray();
        };
    }

    private Object logical(LogicalType type, Schema schema) {
        LocalTime time = LocalTime.ofNanoOfDay(random.nextLong(MS_PER_DAY * 1_000_000));
        return switch (type) {
            case CONNECT_DECIMAL -> new BigDecimal(BigInteger.valueOf(anySize()).pow(3));
            case CONNECT_DATE -> new Date((int) anySize() * MS_PER_DAY);
            case CONNECT_TIME -> new Date(time.toNanoOfDay() / 1_000_000);
            case CONNECT_TIMESTAMP -> new Date(anySize());
            case DATE -> Integer.valueOf((int) anySize());
            case TIME -> Integer.valueOf((int) (time.toNanoOfDay() / 1_000_000));
            case MICRO_TIME -> Long.valueOf(time.toNanoOfDay() / 1000);
            case NANO_TIME -> Long.valueOf(time.toNanoOfDay());
            case TIMESTAMP, MICRO_TIMESTAMP, NANO_TIMESTAMP, MICRO_DURATION, NANO_DURATION -> Long.valueOf(anySize());
            case LOCAL_TIMESTAMP, LOCAL_MICRO_TIMESTAMP, LOCAL_NANO_TIMESTAMP -> Long.valueOf(anySize());
            case ZONED_TIME -> time + "-03:30";
            case ISO_TIME -> time + "Z";
            case ISO_DATE -> LocalDate.ofEpochDay((int) anySize()) + "Z";
            case ZONED_TIMESTAMP, ISO_TIMESTAMP ->
                Instant.ofEpochMilli(anySize()).plusNanos(time.getNano()).toString();
            case VARIABLE_SCALE_DECIMAL ->
                new Struct(schema).put("scale", random.nextInt(40)).put("value", primitive(Schema.Type.BYTES));
            case BITS -> primitive(Schema.Type.BYTES);
            case INTERVAL, UUID -> anyText();
            case JSON -> List.of("8.5", "\"a b\"", "{\"a\":[1,null]}").get(random.nextInt(3));
        };
    }

    private String anyText() {
        int[] codePoints = random.ints(random.nextInt(5), 0, 0x800).toArray();
        return new String(codePoints, 0, codePoints.length);
    }

    /** Returns small, large and extreme numbers equally often. */
    private long anySize() {
        return switch (random.nextInt(10)) {
            case 0 -> Long.MIN_VALUE;
            case 1 -> Long.MAX_VALUE;
            default -> random.nextLong() >> random.nextInt(Long.SIZE);
        };
    }
}
