package dev.millrace.connect.health;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the figures that one run of a mirror's task reports. Any thread. */
public final class MirrorGauges {

    static final String PREFIX = "mirror-";
    static final long NEVER = Long.MIN_VALUE;

    private final Map<String, Supplier<@Nullable Object>> gauges = new ConcurrentHashMap<>();
    private volatile long comparedAtMs = NEVER;
    private String phasesText = "";
    private Map<String, String> lastPhases = Map.of();

    /** Notes that a comparison is complete, with the time of its start. */
    public void onCompared(long startMs) {
        comparedAtMs = startMs;
    }

    long comparedAtMs() {
        return comparedAtMs;
    }

    void declare(String name, Supplier<@Nullable Object> value) {
        gauges.put(name, value);
    }

    /** Returns the figures of the plugin that reads a log; null without one, and until it has reached its database. */
    @Nullable
    MirrorFigures ofLog() {
        Map<String, String> phases = phases(Objects.toString(value("phases"), ""));
        Long retainedBytes = count("retained-bytes");
        return retainedBytes == null && phases.values().stream().allMatch(MirrorFigures.WAITING::equals)
                ? null
                : new MirrorFigures(phases, count("delay-ms"), retainedBytes, false);
    }

    private synchronized Map<String, String> phases(String text) {
        if (!text.equals(phasesText)) {
            phasesText = text;
            lastPhases = Stream.of(text.split(",", -1))
                    .map(entry -> entry.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1], (first, last) -> last));
        }
        return lastPhases;
    }

    private @Nullable Long count(String name) {
        return value(name) instanceof Number number && number.longValue() >= 0 ? number.longValue() : null;
    }

    private @Nullable Object value(String name) {
        Supplier<@Nullable Object> gauge = gauges.get(PREFIX + name);
        return gauge == null ? null : gauge.get();
    }
}
