package dev.millrace.connector.http.client;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The whole answer to a request.
 *
 * @param isGarbled whether the body is not in UTF-8 and names no other charset, so that it has lost characters
 */
public record Answer(URI url, int status, HttpHeaders headers, String body, boolean isGarbled) {

    private static final long WAIT_MS_MAX = TimeUnit.DAYS.toMillis(1);
    private static final double EPOCH_SECONDS_MIN = 1e9;
    private static final double EPOCH_MS_MIN = 1e12;

    /** RFC 9110 has two older forms of a date, which a recipient must take too. */
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder()
            .appendOptional(DateTimeFormatter.RFC_1123_DATE_TIME)
            .appendPattern("[EEEE, dd-MMM-yy HH:mm:ss 'GMT'][EEE MMM ppd HH:mm:ss yyyy]")
            .toFormatter(Locale.US)
            .withZone(ZoneOffset.UTC);

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns whether the server has only accepted the request, and still works on it. */
    public boolean isUnfinished() {
        return status == 202;
    }

    /** Returns an empty text for a missing header. */
    public String header(String name) {
        return String.join(", ", headers.allValues(name));
    }

    /** GitHub and Google tell a rate limit by the status 403, and not always with a header. */
    boolean asksToWait() {
        return status == 429
                || (status >= 400 && !header("Retry-After").isEmpty())
                || (status == 403 && (isExhausted() || RateLimitWords.areIn(body)));
    }

    boolean isOutage() {
        return status == 408 || status == 425 || (status >= 500 && status != 501);
    }

    private boolean isExhausted() {
        return header("X-RateLimit-Remaining").equals("0");
    }

    /** Returns the wait that the server demands, or 0. Points in time count by its own clock. */
    long waitMs(long nowMs) {
        long serverMs = dateMs(header("Date"), nowMs);
        String text =
                header("Retry-After").isEmpty() && isExhausted() ? header("X-RateLimit-Reset") : header("Retry-After");
        double waitMs = dateMs(text, serverMs) - (double) serverMs;
        if (text.matches("\\d+(\\.\\d+)?")) {
            double number = Double.parseDouble(text);
            waitMs = (number >= EPOCH_MS_MIN ? number : number * 1000)
                    - (number >= EPOCH_SECONDS_MIN ? (double) serverMs : 0);
        }
        return Math.max(0, Math.min(WAIT_MS_MAX, (long) waitMs));
    }

    private static long dateMs(String text, long otherwiseMs) {
        try {
            return DATE.parse(text, Instant::from).toEpochMilli();
        } catch (DateTimeParseException noDate) {
            return otherwiseMs;
        }
    }

    /** Leaves out all that may be secret. */
    @Override
    public String toString() {
        return "status " + status;
    }
}
