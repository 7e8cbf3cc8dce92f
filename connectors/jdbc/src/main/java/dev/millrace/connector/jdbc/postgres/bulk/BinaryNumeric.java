package dev.millrace.connector.jdbc.postgres.bulk;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * Encodes a NUMERIC: the count of its digits, the weight of the first, the sign, the scale, and the digits in base 10,000. The
 * driver's encoder divides big integers even for a price, which takes as long as the rest of a row.
 */
final class BinaryNumeric {

    private static final int BASE = 10_000;
    private static final int DECIMALS_PER_DIGIT = 4;
    private static final int DIGITS_PER_LONG = 4;
    private static final BigInteger LONG_BASE = BigInteger.valueOf(BASE).pow(DIGITS_PER_LONG);
    private static final int HEADER_BYTES = 4 * Short.BYTES;
    private static final short NEGATIVE = 0x4000;

    private BinaryNumeric() {}

    /** @param number with a scale of at least 0 */
    static byte[] of(BigDecimal number) {
        int fractionDigits = digits(number.scale());
        BigDecimal rest = number.abs().movePointRight(fractionDigits * DECIMALS_PER_DIGIT);
        int digits = digits(rest.precision());
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + digits * Short.BYTES)
                .putShort((short) digits)
                .putShort((short) (digits - fractionDigits - 1))
                .putShort(number.signum() < 0 ? NEGATIVE : 0)
                .putShort((short) number.scale());
        int end = digits;
        for (; end > DIGITS_PER_LONG; end -= DIGITS_PER_LONG) {
            BigInteger[] parts = rest.toBigInteger().divideAndRemainder(LONG_BASE);
            putBefore(end, parts[1].longValue(), bytes);
            rest = new BigDecimal(parts[0]);
        }
        putBefore(end, rest.longValue(), bytes);
        return bytes.array();
    }

    private static int digits(int decimals) {
        return (decimals + DECIMALS_PER_DIGIT - 1) / DECIMALS_PER_DIGIT;
    }

    private static void putBefore(int end, long part, ByteBuffer bytes) {
        int digit = end;
        for (long rest = part; rest > 0; rest /= BASE) {
            bytes.putShort(HEADER_BYTES + --digit * Short.BYTES, (short) (rest % BASE));
        }
    }
}
