package dev.millrace.connector.social.source.http;

import java.net.http.HttpHeaders;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the delay that the headers of a response demand. */
final class RateLimits {

    /** Keeps a wrong header from stopping the feed for good. */
    private static final long DELAY_MS_MAX = 3_600_000;

    private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

    /** X's and Mastodon's. */
    private static final List<String> PREFIXES = List.of("x-rate-limit-", "x-ratelimit-");

    private RateLimits() {}

    /** Returns the delay before the next request; 0 if there is none or the headers are unreadable. */
    static long delayMs(HttpHeaders headers, long nowMs) {
        // The times in the headers are on the server's clock.
        long serverNowMs =
                headers.firstValue("date").flatMap(date -> timeMs(date, 0)).orElse(nowMs);
        long untilMs = headers.firstValue("retry-after")
                .flatMap(after -> timeMs(after, serverNowMs))
                .orElse(0L);
        for (String prefix : PREFIXES) {
            if (headers.allValues(prefix + "remaining").contains("0")) {
                untilMs = Math.max(
                        untilMs,
                        headers.firstValue(prefix + "reset")
                                .flatMap(reset -> timeMs(reset, 0))
                                .orElse(0L));
            }
        }
        return Math.max(0, Math.min(untilMs - serverNowMs, DELAY_MS_MAX));
    }

    /** Reads seconds since the origin, an HTTP date, or an ISO 8601 time. */
    private static Optional<Long> timeMs(String value, long originMs) {
        if (SECONDS.matcher(value).matches()) {
            return Optional.of(originMs + Long.parseLong(value) * 1000);
        }
        DateTimeFormatter format =
                value.contains(" ") ? DateTimeFormatter.RFC_1123_DATE_TIME : DateTimeFormatter.ISO_OFFSET_DATE_TIME;
        try {
            return Optional.of(format.parse(value, Instant::from).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
