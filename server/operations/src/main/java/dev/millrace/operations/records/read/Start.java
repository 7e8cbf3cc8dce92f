package dev.millrace.operations.records.read;

import dev.millrace.connect.worker.config.RequestRefusedException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The place where a scan starts, and its direction. */
public sealed interface Start {

    /** Backward from the ends of the partitions. */
    record Newest() implements Start {}

    /** Forward from an offset in each partition, or from the nearest that exists. */
    record AtOffset(long offset) implements Start {}

    /** Forward from the first record of each partition that is not older than a time. */
    record AtTime(long timeMs) implements Start {

        private static final Pattern AGO = Pattern.compile("(\\d{1,9})([smhd])");
        private static final Map<String, Long> UNIT_MS =
                Map.of("s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

        /** Reads a time in ISO 8601, an age such as {@code 15m}, or milliseconds since 1970. */
        public static AtTime parse(String given, Instant now, ZoneId zone) {
            String text = given.strip().replace(' ', 'T');
            Matcher ago = AGO.matcher(text);
            if (ago.matches()) {
                return of(now.minusMillis(Long.parseLong(ago.group(1)) * UNIT_MS.getOrDefault(ago.group(2), 0L)));
            }
            if (text.matches("\\d{12,18}")) {
                return new AtTime(Long.parseLong(text));
            }
            try {
                if (!text.contains("T")) {
                    return of(LocalDate.parse(text).atStartOfDay(zone).toInstant());
                }
                return of(
                        text.matches(".*T.*[Z+-].*")
                                ? OffsetDateTime.parse(text).toInstant()
                                : LocalDateTime.parse(text).atZone(zone).toInstant());
            } catch (DateTimeParseException | ArithmeticException e) {
                throw RequestRefusedException.badRequest(
                        "'" + given + "' is no time: expected 2026-03-01T12:00:00Z, 2026-03-01, or an age such as 15m");
            }
        }

        /** Kafka takes a negative time for another request. */
        private static AtTime of(Instant time) {
            return new AtTime(Math.max(0, time.toEpochMilli()));
        }
    }

    /**
     * The records that have arrived since an earlier scan.
     *
     * @param ends the {@link Scan#ends()} of that scan
     * @param backward whether the newest come first
     */
    record Since(String ends, boolean backward) implements Start {}

    /** The rest of an earlier scan, from its {@link Scan#cursor()}. */
    record Resume(String cursor) implements Start {}
}
