package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Claim;
import dev.millrace.connect.position.PositionRecord.Lineage;
import dev.millrace.connect.position.WriterHistory.State;
import dev.millrace.rows.contract.SourceTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the source's time of a position. A mirror's position has the time of the last heartbeat before the next position. A job's has the
 * time of the mirrors' positions that it follows from. One thread at a time.
 */
public final class PositionTimes {
    private final PositionImage image;
    private final Function<State, @Nullable SourceTime> timeOfMirror;

    /** Selects the mirrors whose times count for a job's result. */
    private final Predicate<WriterHistory> hasTimes;

    public PositionTimes(PositionImage image) {
        this(image, State::sourceTime, mirror -> mirror.sourceTime != null);
    }

    private PositionTimes(
            PositionImage image,
            Function<State, @Nullable SourceTime> timeOfMirror,
            Predicate<WriterHistory> hasTimes) {
        this.image = image;
        this.timeOfMirror = timeOfMirror;
        this.hasTimes = hasTimes;
    }

    /**
     * Returns those of a sink's topics whose target may lack changes from before a {@linkplain Waits request}. The numbers of requests serve
     * as times here.
     */
    public static Set<String> behindRequest(PositionImage image, String sink, Set<String> topics, long request) {
        var times = new PositionTimes(image, State::answered, _ -> true);
        Map<String, SourceTime> answers = times.ofReader(ReadEnds.ofReceipts(image, sink, topics, request));
        Set<String> behind = new HashSet<>(topics);
        behind.removeIf(topic -> {
            WriterHistory writer = image.writerOf(topic);
            return writer != null
                    && answers.getOrDefault(writer.name, SourceTime.UNKNOWN).of(topic) >= request;
        });
        return behind;
    }

    /** Returns the time of a mirror's or job's last position; null if it has none, or does not follow from a mirror with heartbeats. */
    public @Nullable SourceTime ofWriter(String connector) {
        WriterHistory writer = image.writer(connector);
        State last = writer.at(Long.MAX_VALUE);
        Claim claim = writer.claim;
        return last == null || claim == null || !image.isDeployed(writer) ? null : timeOf(last, claim.topics());
    }

    /** See {@link dev.millrace.rows.position.Positions#timesAt}. A reader at its start has times only as long as its topics were empty. */
    public Map<String, SourceTime> ofReader(ReadEnds reader) {
        Map<String, SourceTime> times = new HashMap<>();
        image.byWriter(reader.topics()).forEach((writer, topics) -> {
            State last = writer.at(Long.MAX_VALUE);
            if (last == null) {
                times.put(writer.name, SourceTime.UNKNOWN);
            } else if (timeOf(last, Set.of()) != null) {
                State shown = reader.lastStateOf(writer, topics);
                // Only listed topics must be in the shown state. One whose rows are all filtered out is never listed.
                List<String> filled = topics.stream().filter(last.ends()::has).toList();
                SourceTime time = shown == null ? null : timeOf(shown, filled);
                times.put(writer.name, time == null ? SourceTime.UNKNOWN : time);
            }
        });
        return times;
    }

    /** Returns a state's time for some of its writer's topics. Those that the state does not list yet have none. */
    private @Nullable SourceTime timeOf(State state, Collection<String> topics) {
        Lineage input = state.input();
        SourceTime time = input == null ? timeOfMirror.apply(state) : timeOfResult(input, topics);
        return time == null
                ? null
                : time.without(topics.stream().filter(topic -> !state.ends().has(topic)));
    }

    /** Each result of a job is as old as the oldest topic that the job reads. */
    private @Nullable SourceTime timeOfResult(Lineage input, Collection<String> results) {
        return image.byWriter(input.sources().keySet()).entrySet().stream()
                .filter(mirror -> hasTimes.test(mirror.getKey()))
                .map(mirror -> timeOfInput(mirror.getKey(), mirror.getValue(), input, results))
                .reduce(SourceTime::min)
                .orElse(null);
    }

    private SourceTime timeOfInput(
            WriterHistory mirror, Set<String> topics, Lineage input, Collection<String> results) {
        State state = mirror.readBy(input, topics);
        SourceTime time = state == null ? null : timeOfMirror.apply(state);
        if (time == null) {
            return SourceTime.UNKNOWN;
        }
        long oldestMs = topics.stream().mapToLong(time::of).min().orElseThrow();
        return oldestMs == time.ms()
                ? new SourceTime(oldestMs)
                : new SourceTime(
                        time.ms(), results.stream().collect(Collectors.toMap(topic -> topic, topic -> oldestMs)));
    }
}
