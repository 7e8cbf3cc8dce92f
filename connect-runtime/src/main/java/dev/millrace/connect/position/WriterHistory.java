package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.connect.position.PositionRecord.Claim;
import dev.millrace.connect.position.PositionRecord.Lineage;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.position.Positions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The recent positions of one mirror or job, by their numbers. A mirror's number is the offset of its announcement, and a job's is that
 * of its input. Each state holds from its number up to the next one.
 */
final class WriterHistory {
    /** A position is forgotten when it has had a successor for this long, since compaction may then replace its records. */
    private static final long AGE_MS_MAX = Duration.ofHours(1).toMillis();

    /** A state is kept while its age, counted in numbers, is below so many times its {@link #roundness}. */
    private static final int AGE_PER_ROUNDNESS = 128;

    /**
     * @param input null for a mirror
     * @param timeMs the time of its announcement
     * @param sourceTime the mirror's last heartbeat before the next state; null without one
     * @param answered the mirror's last {@linkplain Heartbeats#answer answer} before the next state
     * @param inLog the last position of the mirror's log with this state; null if none is known
     */
    record State(
            TopicEnds ends,
            @Nullable Lineage input,
            long timeMs,
            @Nullable SourceTime sourceTime,
            SourceTime answered,
            LogPositions.@Nullable OfState inLog) {}

    final String name;
    final NavigableMap<Long, State> states = new TreeMap<>();
    final Map<String, Positions.Note> notes = new HashMap<>();

    @Nullable
    Claim claim;

    long generation;

    /** The latest times of a mirror's heartbeats; null without any. */
    @Nullable
    SourceTime sourceTime;

    /** The ends of the last announcement, and those of a mirror's first load as far as they are known. */
    TopicEnds announced = TopicEnds.NONE;

    TopicEnds loaded = TopicEnds.NONE;

    /** The ends of the oldest position that still holds. A job may have replaced that state by a later one of the same number. */
    TopicEnds oldest = TopicEnds.NONE;

    /** The offset at which its first known state was announced. Until then, sinks have gone on without it. */
    long joinedAt;

    /** The offset of the last announcement with all ends. */
    @Nullable
    Long base;

    /** Outlasts a new generation, since the targets show that result until the next one. */
    private @Nullable Lineage lastInput;

    private SourceTime answered = new SourceTime(Waits.NONE);

    /** The topics for which the positions of a mirror's log don't hold; null until it has told them. */
    private @Nullable Set<String> notAtLogPosition;

    private long lastTask = Long.MIN_VALUE;
    private long lastOffset;
    private int thinnedSize;

    WriterHistory(String name) {
        this.name = name;
    }

    /** Returns the greatest power of two that divides a number in this range. Slow jobs meet at round numbers. */
    static long roundness(long first, long last) {
        return Long.highestOneBit(Math.max(0, first - 1) ^ last);
    }

    boolean isMirror() {
        return claim != null && claim.mirror();
    }

    @Nullable
    State at(long number) {
        Map.Entry<Long, State> entry = states.floorEntry(number);
        return entry == null ? null : entry.getValue();
    }

    /** Returns the last state whose ends a reader has reached. Ends only grow, so the states before it are reached too. */
    @Nullable
    State lastWithin(Predicate<TopicEnds> areReached) {
        List<State> all = List.copyOf(states.values());
        State found = null;
        for (int low = 0, high = all.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (areReached.test(all.get(middle).ends())) {
                found = all.get(middle);
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return found;
    }

    /** Returns the last state of this mirror that has no more in these topics than a job has read. */
    @Nullable
    State readBy(Lineage input, Set<String> topics) {
        var read = new TopicEnds(input.sources(), Map.of());
        return lastWithin(ends -> !read.isBehind(ends, topics));
    }

    /** Dates the last state. The later time counts, since the heartbeat of a replaced task may arrive after one of its successor. */
    void onHeartbeat(SourceTime time) {
        sourceTime = sourceTime == null ? time : time.max(sourceTime);
        dateLastState();
    }

    void onAnswer(SourceTime requests) {
        answered = requests.max(answered);
        dateLastState();
    }

    private void dateLastState() {
        if (!states.isEmpty()) {
            updateLastState(states.lastEntry().getValue().inLog());
        }
    }

    private void updateLastState(LogPositions.@Nullable OfState inLog) {
        State last = states.lastEntry().getValue();
        states.put(states.lastKey(), new State(last.ends(), last.input(), last.timeMs(), sourceTime, answered, inLog));
    }

    /** Returns a {@linkplain LogPositions#signed signed} text without its signature; null if it is from a task that has been replaced. */
    private @Nullable String ifOfLastTask(@Nullable String signed) {
        if (signed == null) {
            return null;
        }
        int end = signed.indexOf(' ');
        long task = Long.parseLong(signed.substring(0, end));
        lastTask = Math.max(lastTask, task);
        return task == lastTask ? signed.substring(end + 1) : null;
    }

    void onLogExceptions(String signed) {
        String topics = ifOfLastTask(signed);
        if (topics != null) {
            notAtLogPosition = topics.lines().collect(Collectors.toSet());
        }
    }

    void onLogMoved(String signed) {
        String position = ifOfLastTask(signed);
        if (position != null && !states.isEmpty()) {
            updateLastState(inLog(position));
        }
    }

    private LogPositions.@Nullable OfState inLog(@Nullable String position) {
        return position == null || notAtLogPosition == null
                ? null
                : new LogPositions.OfState(position, notAtLogPosition);
    }

    @Nullable
    Lineage lastInput() {
        return lastInput;
    }

    /** Returns whether the topics may have a part of a later state. A mirror notes when they have, and a job when they have not. */
    boolean isUnfinished() {
        Positions.Note mark = notes.get(isMirror() ? PositionImage.UNFINISHED : Positions.AT_REST);
        if (isMirror()) {
            return mark != null && Boolean.parseBoolean(mark.text());
        }
        return mark == null
                || notes.values().stream().noneMatch(note -> mark.text().equals(Long.toString(note.number())));
    }

    void onGeneration(long seen) {
        if (seen > generation) {
            generation = seen;
            states.clear();
            announced = TopicEnds.NONE;
            loaded = TopicEnds.NONE;
            base = null;
        }
    }

    /** @param compactedUntil the last offset that compaction has removed from the topic of positions */
    void add(Announcement record, long offset, long timeMs, long compactedUntil) {
        onGeneration(record.generation());
        var ends = record.base() == null
                ? new TopicEnds(record.ends(), Map.of())
                : new TopicEnds(announced.base(), record.ends());
        Set<String> movable = (record.base() == null ? record.ends() : announced.changed()).keySet();
        if (record.generation() < generation
                || (record.base() != null && !record.base().equals(base))
                || ends.isBehind(announced, movable)) {
            return; // From a task that was replaced.
        }
        if (record.loading() || (states.isEmpty() && record.input() == null && compactedUntil <= lastOffset)) {
            loaded = ends;
        }
        if (compactedUntil > lastOffset) {
            states.clear(); // Readers may have passed these, by positions that are gone.
        }
        lastOffset = offset;
        announced = ends;
        base = Objects.requireNonNullElse(record.base(), offset);
        if (record.loading()) {
            return;
        }
        long number = record.input() == null ? offset : record.input().number();
        if (states.isEmpty()) {
            oldest = ends;
            joinedAt = offset;
        }
        lastInput = record.input();
        states.tailMap(number).clear();
        states.put(
                number,
                new State(
                        ends, record.input(), timeMs, sourceTime, answered, inLog(ifOfLastTask(record.logPosition()))));
        forgetBefore(timeMs - AGE_MS_MAX);
        if (states.size() > thinnedSize + AGE_PER_ROUNDNESS) {
            thin();
        }
    }

    private void forgetBefore(long timeMs) {
        while (states.size() > 1
                && states.higherEntry(states.firstKey()).getValue().timeMs() < timeMs) {
            states.pollFirstEntry();
            oldest = states.firstEntry().getValue().ends();
        }
    }

    /** Keeps the first state, the recent ones, and ever fewer of the older ones. */
    private void thin() {
        List<Long> numbers = List.copyOf(states.keySet());
        for (int i = 1; i + 1 < numbers.size(); i++) {
            long until = numbers.get(i + 1) - 1;
            if (states.lastKey() - until > AGE_PER_ROUNDNESS * roundness(numbers.get(i), until)) {
                states.remove(numbers.get(i));
            }
        }
        thinnedSize = states.size();
    }
}
