package dev.millrace.streams.process.count;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the late and unmatched records of each operator of an instance, and keeps the last ones as short texts. Any thread. */
public final class DroppedRecords {

    /** The samples of one operator and reason. */
    public static final int SAMPLES_MAX = 10;

    public enum Reason {
        /** The record's window was closed. */
        LATE,
        /** An inner join found no partner. */
        UNMATCHED,
        /** A processor of Kafka Streams has dropped it as late, invalid or failed. */
        UNKNOWN
    }

    /**
     * The records that an operator has dropped for one reason.
     *
     * @param samples the last ones, newest first
     */
    public record Tally(String operator, Reason reason, long count, List<Sample> samples) {}

    /**
     * A dropped record.
     *
     * @param key null also if it is not known, as for {@code value}
     * @param timestampMs its event time
     * @param position its input record; null if the operator has held it back
     */
    public record Sample(
            @Nullable String key,
            @Nullable String value,
            long timestampMs,
            @Nullable Position position) {}

    public record Position(String topic, int partition, long offset) {}

    private record Id(String operator, Reason reason) {}

    private final Map<Id, Tally> tallies = new LinkedHashMap<>();

    /** Adds records that are newer than the known ones. */
    public synchronized void add(Tally recent) {
        tallies.merge(new Id(recent.operator(), recent.reason()), recent, (earlier, later) -> {
            var samples = new ArrayList<>(later.samples());
            earlier.samples().stream().limit(SAMPLES_MAX - samples.size()).forEach(samples::add);
            return new Tally(later.operator(), later.reason(), earlier.count() + later.count(), List.copyOf(samples));
        });
    }

    /** Returns the tallies since the instance's start. They follow the {@link dev.millrace.streams.process.Counters} within a fraction of a second. */
    public synchronized List<Tally> tallies() {
        return List.copyOf(tallies.values());
    }
}
