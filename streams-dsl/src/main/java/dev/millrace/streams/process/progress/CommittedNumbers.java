package dev.millrace.streams.process.progress;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.TimePolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/** The numbers that a task commits in the metadata of each of its offsets, such as the clocks of its operators. */
public final class CommittedNumbers {

    /** They have to fit into the brokers' default of {@code offset.metadata.max.bytes}, 4,096. */
    private static final int NUMBERS_MAX = 150;

    private final Map<String, Long> committed = new HashMap<>();
    private final Map<String, CommittedLong> numbers = new LinkedHashMap<>();
    private final long partitionTimeMs;

    public CommittedNumbers(Collection<@Nullable OffsetAndMetadata> offsets) {
        long latestMs = EventClock.UNKNOWN;
        for (OffsetAndMetadata offset : offsets) {
            OffsetMetadata.numbers(offset).forEach((name, number) -> committed.merge(name, number, Math::max));
            latestMs = Math.max(latestMs, OffsetMetadata.partitionTimeMs(offset));
        }
        partitionTimeMs = latestMs;
    }

    /** Returns a number of the store with the given changelog. */
    public CommittedLong open(String changelog, char tag, long initial) {
        String name = nameOf(changelog, tag);
        var number = new CommittedLong(committed.getOrDefault(name, initial));
        if (numbers.put(name, number) != null) {
            throw new TopologyException("The name of changelog '" + changelog
                    + "' has the same hash as another one: give its store another name.");
        }
        if (numbers.size() > NUMBERS_MAX) {
            throw new TopologyException("The operators around changelog '" + changelog
                    + "' have more clocks than the offsets of one task can hold: "
                    + "call repartition() before some of them.");
        }
        return number;
    }

    /** Returns a number that several operators of the task may ask for. */
    public CommittedLong share(String owner, char tag, long initial) {
        CommittedLong known = numbers.get(nameOf(owner, tag));
        return known != null ? known : open(owner, tag, initial);
    }

    /** Returns the name of a number in the metadata. It is a hash, since the metadata is small. */
    static String nameOf(String owner, char tag) {
        return Integer.toUnsignedString(owner.hashCode(), Character.MAX_RADIX) + tag;
    }

    /** Returns a number that an offset was committed with, or -1. */
    static long read(@Nullable OffsetAndMetadata offset, String owner, char tag) {
        return OffsetMetadata.numbers(offset).getOrDefault(nameOf(owner, tag), -1L);
    }

    public EventClock openClock(String changelog, long graceMs, TimePolicy policy) {
        // Offsets of format 2 and earlier have only the times of their partitions.
        CommittedLong timeMs = open(changelog, 't', committed.isEmpty() ? partitionTimeMs : EventClock.UNKNOWN);
        CommittedLong previousMs = policy.jumpMsMax() == TimePolicy.NEVER
                ? new CommittedLong(EventClock.UNKNOWN)
                : open(changelog, 'p', EventClock.UNKNOWN);
        return new EventClock(graceMs, policy.jumpMsMax(), timeMs, previousMs, open(changelog, 'c', Long.MIN_VALUE));
    }

    public String metadata(long timeMs) {
        var values = new LinkedHashMap<String, Long>();
        numbers.forEach((name, number) -> values.put(name, number.get()));
        return OffsetMetadata.of(timeMs, values);
    }
}
