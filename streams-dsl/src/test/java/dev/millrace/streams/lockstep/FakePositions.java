package dev.millrace.streams.lockstep;

import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** The positions of one mirror and one job, in memory. Thread-safe. */
public class FakePositions implements Positions {
    /** A job's result for a position ends at these offsets. */
    public record Result(Position input, Map<TopicPartition, Long> ends) {}

    public final List<Result> results = new CopyOnWriteArrayList<>();
    public volatile Set<String> claimed;

    private final Supplier<Map<TopicPartition, Long>> lookup;
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<String, Note> notes = new HashMap<>();
    private Set<String> mirrored = Set.of();
    private Position newest;
    private long version;

    /** @param lookup returns the ends of the job's output */
    public FakePositions(Supplier<Map<TopicPartition, Long>> lookup) {
        this.lookup = lookup;
    }

    public synchronized void mirror(String... topics) {
        mirrored = Set.of(topics);
        onChange();
    }

    public synchronized void reach(Position position) {
        newest = position;
        onChange();
    }

    private void onChange() {
        version++;
        notifyAll();
    }

    @Override
    public void sync() {}

    @Override
    public synchronized long version() {
        return version;
    }

    @Override
    public synchronized void awaitChange(long known, long waitMs) throws InterruptedException {
        if (known == version) {
            wait(waitMs);
        }
    }

    @Override
    public synchronized Kind kindOf(String topic) {
        return !mirrored.contains(topic) ? Kind.PLAIN : newest == null ? Kind.LOADING : Kind.STEPPED;
    }

    @Override
    public boolean awaitsClaimOf(String connector) {
        return false;
    }

    @Override
    public Map<TopicPartition, Long> loaded(Set<String> topics) {
        return Map.of();
    }

    @Override
    public synchronized Position nextStep(Set<String> topics, Position last) {
        return Objects.equals(newest, last) ? null : newest;
    }

    @Override
    public Set<String> sharingSource(Set<String> topics, Set<String> others) {
        throw new AssertionError("for sinks only");
    }

    @Override
    public Map<TopicPartition, Long> announced(Set<String> topics) {
        throw new AssertionError("for sinks only");
    }

    @Override
    public synchronized Position newest(Set<String> topics) {
        return newest;
    }

    @Override
    public Map<String, Set<String>> heldBack(Set<String> topics) {
        return Map.of();
    }

    @Override
    public boolean holds(Position position) {
        return true;
    }

    @Override
    public void claim(Set<String> topics) {
        claimed = topics;
        lookUpEnds();
    }

    @Override
    public Map<String, SourceTime> timesAt(Map<TopicPartition, Long> offsets) {
        return Map.of();
    }

    @Override
    public synchronized void lookUpEnds() {
        ends.putAll(lookup.get());
    }

    @Override
    public synchronized void announce(Position input, Map<TopicPartition, Long> written) {
        written.forEach((partition, end) -> ends.merge(partition, end, Math::max));
        results.add(new Result(input, Map.copyOf(ends)));
    }

    @Override
    public synchronized void post(String name, String text) {
        notes.put(name, new Note(version, text));
        onChange();
    }

    @Override
    public synchronized Map<String, Note> notes() {
        return Map.copyOf(notes);
    }
}
