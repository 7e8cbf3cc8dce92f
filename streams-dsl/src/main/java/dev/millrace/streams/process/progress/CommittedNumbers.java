package dev.millrace.streams.process.progress;

import static java.util.Objects.requireNonNull;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.plan.FirstRelease;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The numbers that a task commits in the metadata of each of its offsets, such as the clocks of its operators.
 */
public final class CommittedNumbers {

    /** They have to fit into the brokers' default of {@code offset.metadata.max.bytes}, 4,096. */
    private static final int NUMBERS_MAX = 150;

    private final Map<String, Long> committed = new HashMap<>();
    private final Map<String, CommittedLong> numbers = new LinkedHashMap<>();
    private final Map<Character, Group> groups = new LinkedHashMap<>();
    private final List<Function<String, Long>> committedPacked = new ArrayList<>();
    private final Overflow overflow;
    private final long partitionTimeMs;

    /** How a task commits more than {@value #NUMBERS_MAX} numbers. */
    public enum Overflow {
        REFUSE,
        /**
         * Commits clocks or watermarks as one number for each tag. That is for the topologies of the first release, which continued all clocks
         * from the partition's time. That time is no earlier than the latest of them.
         */
        COMBINE,
        /** Commits them as {@link PackedNumbers}. That is for queries, which keep their operators as long as their offsets. */
        PACK;

        public static Overflow of(TopologyPlan plan) {
            if (plan.isQuery()) {
                return PACK;
            }
            return plan.time().equals(TimePolicy.BY_RECORDS) && FirstRelease.canBuild(plan) ? COMBINE : REFUSE;
        }
    }

    /** The numbers of one tag, and the function that makes one of them. */
    private record Group(char tag, List<String> names, BinaryOperator<Long> combiner) {}

    public CommittedNumbers(Collection<@Nullable OffsetAndMetadata> offsets, Overflow overflow) {
        this.overflow = overflow;
        long latestMs = EventClock.UNKNOWN;
        for (OffsetAndMetadata offset : offsets) {
            OffsetMetadata.Content content = OffsetMetadata.read(offset);
            Optional.ofNullable(content.packed()).ifPresent(committedPacked::add);
            content.numbers().forEach((name, number) -> committed.merge(name, number, Math::max));
            latestMs = Math.max(latestMs, content.partitionTimeMs());
        }
        partitionTimeMs = latestMs;
    }

    /** Returns a number of the store with the given changelog. */
    public CommittedLong open(String changelog, char tag, long initial) {
        String name = nameOf(changelog, tag);
        if (mayBePacked(name)) {
            committedPacked.forEach(packed -> committed.merge(name, packed.apply(name), Math::max));
        }
        var number = new CommittedLong(committed.getOrDefault(name, initial));
        if (numbers.put(name, number) != null) {
            throw new TopologyException("The name of changelog '" + changelog
                    + "' has the same hash as another one: give its store another name.");
        }
        int spared = groups.values().stream()
                .mapToInt(group -> group.names().size() - 1)
                .sum();
        if (overflow != Overflow.PACK && numbers.size() - spared > NUMBERS_MAX) {
            throw new TopologyException("The operators around changelog '" + changelog
                    + "' have more clocks than the offsets of one task can hold: "
                    + "call repartition() before some of them.");
        }
        return number;
    }

    /** Returns a number that may be committed as one with the others of its tag. */
    public CommittedLong openCombinable(String owner, char tag, long initial, BinaryOperator<Long> combiner) {
        if (overflow == Overflow.COMBINE) {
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
        OffsetMetadata.Content content = OffsetMetadata.read(offset);
        String name = nameOf(owner, tag);
        if (content.packed() != null && mayBePacked(name)) {
            return content.packed().apply(name);
        }
        return content.numbers().getOrDefault(name, content.numbers().getOrDefault(String.valueOf(tag), -1L));
    }

    /** The watermarks of inputs keep their names, since a task gets a new input when a topic grows. So does the query's clock, or a task without one would seem to have it. */
    private static boolean mayBePacked(String name) {
        char tag = name.charAt(name.length() - 1);
        return tag != TaskWatermarks.INPUT_TAG && tag != QueryClock.TAG;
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

    /** Returns whether a number with this tag is above 0. */
    public boolean hasPositive(char tag) {
        return numbers.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().indexOf(tag) >= 0 && each.getValue().get() > 0);
    }

    /**
     * Returns the present numbers as metadata, for the time of any partition.
     *
     * @param awaitsPosition see {@link OffsetMetadata#awaitsPosition}
     */
    public LongFunction<String> metadata(boolean awaitsPosition) {
        var values = new LinkedHashMap<String, Long>();
        numbers.forEach((name, number) -> values.put(name, number.get()));
        var packed = new HashMap<String, Long>();
        if (overflow == Overflow.PACK && values.size() > NUMBERS_MAX) {
            packed.putAll(values);
            values.keySet().removeIf(CommittedNumbers::mayBePacked);
            packed.keySet().removeAll(values.keySet());
            if (hasPositive(CommittedLong.DEFERRED_TAG)) {
                values.put(
                        String.valueOf(CommittedLong.DEFERRED_TAG),
                        1L); // CaughtUpTimes searches the unpacked names for the tag.
            }
        }
        while (overflow != Overflow.PACK && values.size() > NUMBERS_MAX) {
            combineLargestGroup(values);
        }
        if (awaitsPosition) {
            values.put(OffsetMetadata.AWAITS_POSITION, 1L);
        }
        byte[] packedBytes = packed.isEmpty() ? new byte[0] : PackedNumbers.pack(packed);
        return timeMs -> OffsetMetadata.of(timeMs, values, packedBytes);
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
