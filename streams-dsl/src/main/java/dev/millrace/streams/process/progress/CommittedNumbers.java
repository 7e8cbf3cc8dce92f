package dev.millrace.streams.process.progress;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.TimePolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The numbers that a task commits in the metadata of each of its offsets, such as the clocks of its operators.
 *
 * <p>A task with too many numbers is refused, unless the first release could run its topology. Its clocks or watermarks are then committed as one
 * number for each tag. That release continued all clocks from the partition's time, which is no earlier than the latest of them.
 */
public final class CommittedNumbers {

    /** They have to fit into the brokers' default of {@code offset.metadata.max.bytes}, 4,096. */
    private static final int NUMBERS_MAX = 150;

    private final Map<String, Long> committed = new HashMap<>();
    private final Map<String, CommittedLong> numbers = new LinkedHashMap<>();
    private final Map<Character, Group> groups = new LinkedHashMap<>();
    private final boolean mayCombine;
    private final long partitionTimeMs;

    /** The numbers of one tag, and the function that makes one of them. */
    private record Group(char tag, List<String> names, BinaryOperator<Long> combiner) {}

    public CommittedNumbers(Collection<@Nullable OffsetAndMetadata> offsets, boolean mayCombine) {
        this.mayCombine = mayCombine;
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
        int spared = groups.values().stream()
                .mapToInt(group -> group.names().size() - 1)
                .sum();
        if (numbers.size() - spared > NUMBERS_MAX) {
            throw new TopologyException("The operators around changelog '" + changelog
                    + "' have more clocks than the offsets of one task can hold: "
                    + "call repartition() before some of them.");
        }
        return number;
    }

    /** Returns a number that may be committed as one with the others of its tag. */
    public CommittedLong openCombinable(String owner, char tag, long initial, BinaryOperator<Long> combiner) {
        if (mayCombine) {
            groups.computeIfAbsent(tag, first -> new Group(tag, new ArrayList<>(), combiner))
                    .names()
                    .add(nameOf(owner, tag));
        }
        return open(owner, tag, committed.getOrDefault(String.valueOf(tag), initial));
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
        Map<String, Long> numbers = OffsetMetadata.numbers(offset);
        return numbers.getOrDefault(nameOf(owner, tag), numbers.getOrDefault(String.valueOf(tag), -1L));
    }

    public EventClock openClock(String changelog, long graceMs, TimePolicy policy) {
        // Offsets of format 2 and earlier have only the times of their partitions.
        CommittedLong timeMs =
                openCombinable(changelog, 't', committed.isEmpty() ? partitionTimeMs : EventClock.UNKNOWN, Math::max);
        CommittedLong previousMs = policy.jumpMsMax() == TimePolicy.NEVER
                ? new CommittedLong(EventClock.UNKNOWN)
                : open(changelog, 'p', EventClock.UNKNOWN);
        CommittedLong closedMs = openCombinable(changelog, 'c', Long.MIN_VALUE, Math::max);
        return new EventClock(graceMs, policy.jumpMsMax(), timeMs, previousMs, closedMs);
    }

    public String metadata(long timeMs) {
        var values = new LinkedHashMap<String, Long>();
        numbers.forEach((name, number) -> values.put(name, number.get()));
        while (values.size() > NUMBERS_MAX) {
            combineLargestGroup(values);
        }
        return OffsetMetadata.of(timeMs, values);
    }

    private void combineLargestGroup(Map<String, Long> values) {
        Group largest = groups.values().stream()
                .filter(group -> !values.containsKey(String.valueOf(group.tag())))
                .max(Comparator.comparingInt(group -> group.names().size()))
                .orElseThrow();
        for (String name : largest.names()) {
            values.merge(String.valueOf(largest.tag()), requireNonNull(values.remove(name)), largest.combiner());
        }
    }
}
