package dev.millrace.streams.record.stored;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The stored form of a type without parts, both ways. */
record ScalarForm<T>(int tag, Class<T> type, BiConsumer<T, BinaryOutput> writer, Reader<T> reader) {

    @FunctionalInterface
    interface Reader<T> {
        T read(BinaryInput in) throws ValueException;
    }

    /** In the order of their tags. */
    private static final List<ScalarForm<?>> ALL = List.of(
            new ScalarForm<>(
                    0x90,
                    Integer.class,
                    (value, out) -> OrderedNumbers.write(value.longValue(), out),
                    OrderedNumbers::readInt),
            new ScalarForm<>(0x91, Short.class, (value, out) -> OrderedNumbers.write(value.longValue(), out), in ->
                    (short) OrderedNumbers.readInt(in)),
            new ScalarForm<>(0x92, Byte.class, (value, out) -> out.writeByte(value), in -> (byte) in.readByte()),
            new ScalarForm<>(
                    0x93, Boolean.class, (value, out) -> out.writeByte(value ? 1 : 0), in -> in.readByte() != 0),
            new ScalarForm<>(0x94, Character.class, (value, out) -> out.writeLittleEndian(value, 2), in ->
                    (char) in.readLittleEndian(2)),
            new ScalarForm<>(
                    0x95,
                    Double.class,
                    (value, out) -> out.writeLittleEndian(Double.doubleToLongBits(value), Long.BYTES),
                    in -> Double.longBitsToDouble(in.readLittleEndian(Long.BYTES))),
            new ScalarForm<>(
                    0x96,
                    Float.class,
                    (value, out) -> out.writeLittleEndian(Float.floatToIntBits(value), Integer.BYTES),
                    in -> Float.intBitsToFloat((int) in.readLittleEndian(Integer.BYTES))),
            new ScalarForm<>(0x97, byte[].class, (value, out) -> out.writeBytes(value), BinaryInput::readBytes),
            new ScalarForm<>(0x98, BigDecimal.class, ScalarForm::writeDecimal, ScalarForm::readDecimal),
            new ScalarForm<>(
                    0x99,
                    BigInteger.class,
                    (value, out) -> out.writeBytes(value.toByteArray()),
                    in -> new BigInteger(in.readBytes())),
            new ScalarForm<>(
                    0x9A,
                    UUID.class,
                    (value, out) -> {
                        out.writeLittleEndian(value.getMostSignificantBits(), Long.BYTES);
                        out.writeLittleEndian(value.getLeastSignificantBits(), Long.BYTES);
                    },
                    in -> new UUID(in.readLittleEndian(Long.BYTES), in.readLittleEndian(Long.BYTES))),
            new ScalarForm<>(
                    0x9B,
                    Instant.class,
                    (value, out) -> writePair(value.getEpochSecond(), value.getNano(), out),
                    in -> Instant.ofEpochSecond(OrderedNumbers.read(in), OrderedNumbers.read(in))),
            new ScalarForm<>(
                    0x9C,
                    Duration.class,
                    (value, out) -> writePair(value.getSeconds(), value.getNano(), out),
                    in -> Duration.ofSeconds(OrderedNumbers.read(in), OrderedNumbers.read(in))),
            new ScalarForm<>(
                    0x9D,
                    LocalDate.class,
                    (value, out) -> OrderedNumbers.write(value.toEpochDay(), out),
                    in -> LocalDate.ofEpochDay(OrderedNumbers.read(in))),
            new ScalarForm<>(
                    0x9E,
                    LocalTime.class,
                    (value, out) -> OrderedNumbers.write(value.toNanoOfDay(), out),
                    in -> LocalTime.ofNanoOfDay(OrderedNumbers.read(in))),
            new ScalarForm<>(0x9F, LocalDateTime.class, ScalarForm::writeLocal, ScalarForm::readLocal),
            new ScalarForm<>(0xA0, OffsetDateTime.class, ScalarForm::writeWithOffset, ScalarForm::readWithOffset),
            new ScalarForm<>(
                    0xA1,
                    OffsetTime.class,
                    (value, out) -> writePair(
                            value.toLocalTime().toNanoOfDay(), value.getOffset().getTotalSeconds(), out),
                    in -> OffsetTime.of(
                            LocalTime.ofNanoOfDay(OrderedNumbers.read(in)),
                            ZoneOffset.ofTotalSeconds(OrderedNumbers.readInt(in)))),
            new ScalarForm<>(
                    0xA2,
                    ZonedDateTime.class,
                    (value, out) -> {
                        writeWithOffset(value.toOffsetDateTime(), out);
                        writeZone(value.getZone(), out);
                    },
                    in -> readWithOffset(in).atZoneSameInstant(ZoneId.of(in.readString()))),
            new ScalarForm<>(0xA3, ZoneId.class, ScalarForm::writeZone, in -> ZoneId.of(in.readString())),
            new ScalarForm<>(
                    0xA4,
                    Period.class,
                    (value, out) -> {
                        writePair(value.getYears(), value.getMonths(), out);
                        OrderedNumbers.write(value.getDays(), out);
                    },
                    in -> Period.of(
                            OrderedNumbers.readInt(in), OrderedNumbers.readInt(in), OrderedNumbers.readInt(in))),
            new ScalarForm<>(
                    0xA5,
                    Year.class,
                    (value, out) -> OrderedNumbers.write(value.getValue(), out),
                    in -> Year.of(OrderedNumbers.readInt(in))),
            new ScalarForm<>(
                    0xA6,
                    YearMonth.class,
                    (value, out) -> writePair(value.getYear(), value.getMonthValue(), out),
                    in -> YearMonth.of(OrderedNumbers.readInt(in), OrderedNumbers.readInt(in))),
            new ScalarForm<>(
                    0xA7,
                    MonthDay.class,
                    (value, out) -> writePair(value.getMonthValue(), value.getDayOfMonth(), out),
                    in -> MonthDay.of(OrderedNumbers.readInt(in), OrderedNumbers.readInt(in))));

    static @Nullable ScalarForm<?> of(Class<?> type) {
        return ALL.stream()
                .filter(form -> form.type.isAssignableFrom(type))
                .findFirst()
                .orElse(null);
    }

    static Object read(int tag, BinaryInput in) throws ValueException {
        int index = tag - Tag.FIRST_SCALAR;
        if (index < 0 || index >= ALL.size()) {
            throw BinaryInput.damaged("a tag is unknown");
        }
        return ALL.get(index).reader.read(in);
    }

    void write(Object value, BinaryOutput out) {
        out.writeByte(tag);
        writer.accept(type.cast(value), out);
    }

    private static void writeDecimal(BigDecimal value, BinaryOutput out) {
        BigInteger digits = value.unscaledValue();
        boolean small = digits.bitLength() < Long.SIZE;
        OrderedNumbers.write(value.scale() * 2L + (small ? 0 : 1), out);
        if (small) {
            OrderedNumbers.write(digits.longValue(), out);
        } else {
            out.writeBytes(digits.toByteArray());
        }
    }

    private static BigDecimal readDecimal(BinaryInput in) throws ValueException {
        long head = OrderedNumbers.read(in);
        int scale = (int) (head >> 1);
        return (head & 1) == 0
                ? BigDecimal.valueOf(OrderedNumbers.read(in), scale)
                : new BigDecimal(new BigInteger(in.readBytes()), scale);
    }

    private static void writeLocal(LocalDateTime value, BinaryOutput out) {
        writePair(value.toEpochSecond(ZoneOffset.UTC), value.get(ChronoField.NANO_OF_SECOND), out);
    }

    private static LocalDateTime readLocal(BinaryInput in) throws ValueException {
        return LocalDateTime.ofEpochSecond(OrderedNumbers.read(in), OrderedNumbers.readInt(in), ZoneOffset.UTC);
    }

    private static void writeWithOffset(OffsetDateTime value, BinaryOutput out) {
        writeLocal(value.toLocalDateTime(), out);
        OrderedNumbers.write(value.getOffset().getTotalSeconds(), out);
    }

    private static OffsetDateTime readWithOffset(BinaryInput in) throws ValueException {
        return readLocal(in).atOffset(ZoneOffset.ofTotalSeconds(OrderedNumbers.readInt(in)));
    }

    private static void writeZone(ZoneId zone, BinaryOutput out) {
        out.writeBytes(zone.getId().getBytes(StandardCharsets.UTF_8));
    }

    private static void writePair(long first, long second, BinaryOutput out) {
        OrderedNumbers.write(first, out);
        OrderedNumbers.write(second, out);
    }
}
