package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.PartitionReader;
import dev.millrace.connect.whole.Lane.Ends;
import dev.millrace.connect.whole.Lane.Run;
import dev.millrace.rows.consumer.FetchedBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which consumed records a sink gets next, so that each batch has whole {@link Group}s, in the order of their numbers.
 * It does so for the topics without positions; {@link SinkSteps} leads the others.
 *
 * <p>A consumer sees a group's first record only after all of them are written. They thus lie below the high watermarks that are
 * looked up afterwards. The group is whole when each partition has reached its watermark or shows another group. Only held records
 * decide, so a rewind or a number that goes back needs no care.
 *
 * <p>A partition that is far ahead is parked: the consumer moves to its end, and comes back later. With a pause, the consumer would keep
 * a whole fetch for each partition. Task's thread only.
 */
public final class WholeTransactions {

    /** The sink's consumer and its brokers. */
    public interface Input extends PartitionReader {
        /** Returns a negative number if the position is not known yet. */
        long position(TopicPartition partition);

        void seek(TopicPartition partition, long offset);

        /** Returns polled records as a {@link FetchedBlock} if they are one, and else unchanged. */
        default List<ConsumerRecord<byte[], byte[]>> unwrap(
                TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
            return records;
        }

        /** Returns whether the connector has paused a partition. No group waits for it. */
        boolean isPaused(TopicPartition partition);

        /** Returns null if the brokers don't answer. */
        @Nullable
        Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions);
    }

    private static final Logger LOG = LoggerFactory.getLogger(WholeTransactions.class);

    /** A batch of this size gets no further group. */
    static final long BATCH_BYTES = 2_000_000;

    /** The next poll may read this many offsets: 500 records, each with a commit marker. */
    private static final int POLL_OFFSETS = 1_000;

    private final Input input;
    private final HeldMemory memory;
    private final Corrections corrections;
    private final Map<TopicPartition, Lane> lanes = new LinkedHashMap<>();
    private final SteppedLanes stepped;

    /** The last group of each mirror that was too large. */
    private final Map<String, Group> inParts = new HashMap<>();

    private final Set<String> topics = new HashSet<>();

    private Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new LinkedHashMap<>();
    private long batchBytes;
    private long reservedBytes;
    private boolean hasPartitions;
    private boolean holding;

    /** Keeps the task from spinning while a group waits for an open transaction. */
    private int readsAheadLeft;

    private long step;
    private long askedStep;
    private @Nullable Ends ends;

    public WholeTransactions(Input input, HeldMemory memory) {
        this.input = input;
        this.memory = memory;
        this.corrections = new Corrections(input);
        this.stepped = new SteppedLanes(input, memory, corrections, topics::add);
    }

    SteppedLanes stepped() {
        return stepped;
    }

    public Corrections corrections() {
        return corrections;
    }

    /** Notes a row that the target has refused. Returns whether it is a mirror's, whose correction may come. */
    public boolean awaitCorrection(TopicPartition partition, long offset) {
        Lane lane = lanes.get(partition);
        return (lane == null ? stepped.get(partition) != null : lane.mirror != null)
                && corrections.await(partition, offset);
    }

    public void onAssigned(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> lanes.put(partition, new Lane(partition)));
        lanes.values().forEach(lane -> lane.runs.forEach(run -> run.ends = null));
        countAsSink();
    }

    public void onRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(lanes::remove);
        partitions.forEach(stepped.partitions()::remove);
        corrections.onRevoked(partitions);
        reserve(0);
        countAsSink();
    }

    private void countAsSink() {
        boolean hadPartitions = hasPartitions;
        hasPartitions = !lanes.isEmpty() || !stepped.partitions().isEmpty();
        if (hasPartitions != hadPartitions) {
            memory.addSinks(hasPartitions ? 1 : -1);
        }
    }

    /** Drops the records of a partition in which the task has moved the consumer. */
    public void onSeek(TopicPartition partition) {
        lanes.replace(partition, new Lane(partition));
        stepped.onSeek(partition);
    }

    /** Moves the lanes whose topics have got or lost their positions, and returns the topics that have some. */
    Set<String> sortLanes(Predicate<String> isStepped) {
        holding |= stepped.exchange(lanes, isStepped);
        return steppedTopics();
    }

    public Set<String> steppedTopics() {
        return stepped.partitions().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    Set<TopicPartition> plainPartitions() {
        return lanes.keySet();
    }

    /** Returns the ends of the plain partitions; none if the brokers don't answer. */
    Map<TopicPartition, Long> plainEnds() {
        return Objects.requireNonNullElse(lanes.isEmpty() ? null : input.highWatermarks(lanes.keySet()), Map.of());
    }

    boolean isBefore(Map<TopicPartition, Long> plainEnds) {
        return lanes.values().stream().anyMatch(lane -> lane.position(input) < lane.endIn(plainEnds));
    }

    /** Moves the consumer back to a partition's held records, and drops them. Returns whether there were any. */
    public boolean unread(TopicPartition partition) {
        long first = firstHeld(partition);
        if (first >= 0) {
            input.seek(partition, first);
            onSeek(partition);
        }
        return first >= 0;
    }

    /** Moves the consumer back to the records of a poll that nothing has taken. */
    public void unread(ConsumerRecords<byte[], byte[]> polled) {
        polled.partitions()
                .forEach(each -> input.seek(each, polled.records(each).get(0).offset()));
    }

    /** Returns the first offset that is read and not released; negative if there is none. */
    public long firstHeld(TopicPartition partition) {
        Lane lane = lanes.getOrDefault(partition, stepped.get(partition));
        return lane == null ? Lane.NONE : lane.firstOffset();
    }

    /** Returns a view of the topics that have had a mirror's changes. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics);
    }

    long heldBytes() {
        return lanes.values().stream().mapToLong(lane -> lane.bytes).sum();
    }

    public boolean isHolding() {
        return holding || stepped.isHolding();
    }

    /** Returns whether the last batch was full. The next step must then come without a poll. */
    public boolean hasMore() {
        return holding && batchBytes >= BATCH_BYTES;
    }

    /** Takes the records of a poll, and returns the next batch. */
    public ConsumerRecords<byte[], byte[]> step(ConsumerRecords<byte[], byte[]> polled) {
        step++;
        batchBytes = 0;
        polled.partitions().forEach(partition -> add(partition, polled.records(partition)));
        if (holding) {
            lanes.keySet().stream().filter(input::isPaused).toList().forEach(this::unread);
            while (batchBytes < BATCH_BYTES && releaseNext()) {
                readsAheadLeft = 2 * lanes.size();
            }
            if (!hasMore()) {
                steer();
            }
            holding = lanes.values().stream().anyMatch(lane -> lane.firstOffset() >= 0);
        } else {
            reserve(0);
        }
        var released = new ConsumerRecords<>(batch, Map.of());
        batch = new LinkedHashMap<>();
        return released;
    }

    private void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        Lane lane = lanes.computeIfAbsent(partition, Lane::new);
        if (lane.isParked()) {
            return;
        }
        lane.mirror = Group.mirrorOf(records.get(records.size() - 1));
        lane.arrivalStep = step;
        if (lane.runs.isEmpty() && !Group.hasNumbers(input.unwrap(partition, records))) {
            batch.put(partition, records);
        } else {
            records.forEach(record -> lane.add(record, corrections));
            if (lane.mirror != null) {
                topics.add(partition.topic());
            }
            holding = true;
        }
    }

    /** Returns whether it has released records. */
    private boolean releaseNext() {
        if (release(null, BATCH_BYTES)) {
            return true;
        }
        Collection<Group> next = nextGroups();
        reserve(batchBytes + next.stream().mapToLong(this::bytesOf).sum());
        for (Group group : next) {
            if (group.equals(inParts.get(group.mirror()))) {
                return release(group, BATCH_BYTES);
            }
            if (isWhole(group)) {
                return release(group, Long.MAX_VALUE);
            }
            if (batchBytes == 0 && memory.refuses(bytesOf(group))) {
                LOG.warn(
                        "A transaction of {} is too large for the memory, so readers of the target see it arrive in parts; raise MILLRACE_HEAP if they must not.",
                        group.mirror());
                inParts.put(group.mirror(), group);
                return true;
            }
        }
        return false;
    }

    private boolean release(@Nullable Group group, long batchBytesMax) {
        long before = batchBytes;
        for (Lane lane : lanes.values()) {
            if (lane.startsWith(group) && batchBytes < batchBytesMax) {
                batchBytes += lane.release(
                        batch.computeIfAbsent(lane.partition, absent -> new ArrayList<>()),
                        batchBytesMax - batchBytes,
                        Long.MAX_VALUE);
            }
        }
        return batchBytes > before;
    }

    /** Returns the lowest group of each mirror among those that are first in a lane. */
    private Collection<Group> nextGroups() {
        Map<String, Group> next = new LinkedHashMap<>();
        for (Lane lane : lanes.values()) {
            Group group = lane.runs.isEmpty() ? null : lane.runs.getFirst().group;
            if (group != null) {
                next.merge(group.mirror(), group, (one, other) -> one.number() <= other.number() ? one : other);
            }
        }
        return next.values();
    }

    private List<Run> runsOf(Group group) {
        return lanes.values().stream()
                .filter(lane -> lane.startsWith(group))
                .map(lane -> lane.runs.getFirst())
                .toList();
    }

    private long bytesOf(Group group) {
        return runsOf(group).stream().mapToLong(run -> run.bytes).sum();
    }

    private void reserve(long bytes) {
        memory.add(bytes - reservedBytes);
        reservedBytes = bytes;
    }

    private boolean isWhole(Group group) {
        Ends limits = runsOf(group).stream()
                .map(run -> run.ends)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong(Ends::step))
                .orElseGet(this::currentEnds);
        return limits != null
                && lanes.values().stream()
                        .noneMatch(lane -> mayContinue(lane, group, limits) && lane.position(input) < limits.of(lane));
    }

    private boolean mayContinue(Lane lane, Group group, Ends limits) {
        if (!lane.runs.isEmpty()) {
            return lane.runs.size() == 1 && lane.startsWith(group);
        }
        // A plain copy can become a mirror, so only a fresh record shows that a topic is not the mirror's.
        return !input.isPaused(lane.partition)
                && (lane.mirror == null ? lane.arrivalStep < limits.step() : lane.mirror.equals(group.mirror()));
    }

    /** Asks the brokers at most once in a step. */
    private @Nullable Ends currentEnds() {
        if (askedStep != step) {
            askedStep = step;
            Map<TopicPartition, Long> offsets = input.highWatermarks(lanes.keySet());
            ends = offsets == null ? null : new Ends(step, offsets);
            for (Lane lane : lanes.values()) {
                lane.runs.forEach(run -> run.ends = run.ends == null ? ends : run.ends);
            }
        }
        return ends;
    }

    /** Parks the lanes that are far ahead, and reads on in those that the next groups need. */
    private void steer() {
        Collection<Group> next = nextGroups();
        long share = memory.shareOf(lanes.values());
        for (Lane lane : lanes.values()) {
            Run first = lane.runs.peekFirst();
            long needed = first != null && next.contains(first.group) ? first.bytes : 0;
            long ahead = lane.bytes - needed;
            if (ahead == 0) {
                lane.resume(input);
            } else if (ahead > (lane.arrivalStep == step ? share : 2 * share)) {
                Ends current = lane.isParked() ? null : currentEnds();
                lane.park(needed + share * 3 / 2);
                if (current != null) {
                    input.seek(lane.partition, current.of(lane));
                }
            }
        }
        keepFetchesShort();
    }

    /** A consumer fetches in advance. If all partitions are at their ends then, parked ones must wait for that fetch to time out. */
    private void keepFetchesShort() {
        Ends known = ends;
        if (known == null) {
            return;
        }
        Lane parked = lanes.values().stream()
                .filter(Lane::isParked)
                .max(Comparator.comparingLong(lane -> known.of(lane) - lane.parkedAt))
                .orElse(null);
        if (readsAheadLeft > 0
                && parked != null
                && lanes.values().stream()
                        .allMatch(lane -> lane.isParked() || known.of(lane) - lane.position(input) <= POLL_OFFSETS)) {
            readsAheadLeft--;
            parked.resume(input);
        }
    }
}
