package dev.millrace.connect.health;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the figures that one run of a mirror's task reports. Any thread. */
public final class MirrorGauges {

    static final String PREFIX = "mirror-";
    static final long NEVER = Long.MIN_VALUE;

    private final Map<String, Supplier<@Nullable Object>> gauges = new ConcurrentHashMap<>();
    private volatile long comparedAtMs = NEVER;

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
        Map<String, String> phases = new HashMap<>();
        for (String entry : Objects.toString(value("phases"), "").split(",", -1)) {
            int end = entry.indexOf('=');
            if (end > 0) {
                phases.put(entry.substring(0, end), entry.substring(end + 1));
            }
        }
        Long retainedBytes = count("retained-bytes");
        return retainedBytes == null && phases.values().stream().allMatch(MirrorFigures.WAITING::equals)
                ? null
                : new MirrorFigures(phases, count("delay-ms"), retainedBytes, false);
    }

    private @Nullable Long count(String name) {
        return value(name) instanceof Number number && number.longValue() >= 0 ? number.longValue() : null;
    }

    private @Nullable Object value(String name) {
        Supplier<@Nullable Object> gauge = gauges.get(PREFIX + name);
        return gauge == null ? null : gauge.get();
    }
}
