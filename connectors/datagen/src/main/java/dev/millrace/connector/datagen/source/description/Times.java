package dev.millrace.connector.datagen.source.description;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.rng.UniformRandomProvider;
import org.apache.kafka.connect.data.Timestamp;

/** The generator of timestamps. */
final class Times {

    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");

    private Times() {}

    static Generator time(YamlValue options, Context context, UniformRandomProvider random) {
        options.allowOnly(List.of("start", "step", "jitter"));
        LongSupplier baseMs = baseMs(options, context);
        long jitterMs = options.find("jitter").map(Times::durationMs).orElse(0L);
        return new Generator(
                Timestamp.builder(),
                () -> Date.from(Instant.ofEpochMilli(baseMs.getAsLong() - random.nextLong(jitterMs + 1))));
    }

    private static LongSupplier baseMs(YamlValue options, Context context) {
        if (options.find("start").isEmpty() && options.find("step").isEmpty()) {
            return context::nowMs;
        }
        long startMs = epochMs(options.require("start"));
        long stepMs = options.find("step").map(Times::durationMs).orElse(1000L);
        return () -> Numbers.term(options, startMs, stepMs, context.number());
    }

    private static long epochMs(YamlValue value) {
        try {
            return OffsetDateTime.parse(value.text()).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw value.error("'" + value.text() + "' is not a time: write it like 2026-01-01T00:00:00Z");
        }
    }

    private static long durationMs(YamlValue value) {
        Matcher duration = DURATION.matcher(value.text());
        if (!duration.matches()) {
            throw value.error("'" + value.text() + "' is not a duration: write it like 250ms, 5s, 2m, 1h or 7d");
        }
        TimeUnit unit = switch (duration.group(2)) {
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            case "m" -> TimeUnit.MINUTES;
            case "h" -> TimeUnit.HOURS;
            default -> TimeUnit.DAYS;
        };
        return unit.toMillis(Long.parseLong(duration.group(1)));
    }
}
