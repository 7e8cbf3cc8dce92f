package dev.millrace.connect.task;

import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The positions of a sink, which a test sets. All topics are plain at first, and the topic "plain" stays so. */
public final class FakePositions implements Positions {
    public Kind kind = Kind.PLAIN;
    public Map<TopicPartition, Long> ends = Map.of();
    public Map<TopicPartition, Long> announced;
    public Map<String, Set<String>> heldBack = Map.of();
    public boolean keepsOldPositions = true;

    @Override
    public void sync() {}

    @Override
    public long version() {
        return Objects.hash(kind, ends.toString(), heldBack);
    }

    @Override
    public void awaitChange(long version, long waitMs) {}

    @Override
    public Kind kindOf(String topic) {
        return topic.equals("plain") ? Kind.PLAIN : kind;
    }

    @Override
    public Map<TopicPartition, Long> loaded(Set<String> topics) {
        throw new AssertionError("for jobs only");
    }

    @Override
    public Set<String> sharingSource(Set<String> topics, Set<String> others) {
        return others.isEmpty() ? Set.of() : topics;
    }

    @Override
    public Map<TopicPartition, Long> announced(Set<String> topics) {
        return Objects.requireNonNullElse(announced, ends);
    }

    @Override
    public Position newest(Set<String> topics) {
        return new Position(0, ends, Map.of());
    }

    @Override
    public Map<String, Set<String>> heldBack(Set<String> topics) {
        return heldBack;
    }

    @Override
    public boolean holds(Position position) {
        return keepsOldPositions || position.ends().equals(ends);
    }

    @Override
    public boolean awaitsClaimOf(String connector) {
        throw new AssertionError("for jobs only");
    }

    @Override
    public Position nextStep(Set<String> topics, Position last) {
        throw new AssertionError("for jobs only");
    }

    @Override
    public void claim(Set<String> topics) {
        throw new AssertionError("for jobs only");
    }

    @Override
    public Map<String, SourceTime> timesAt(Map<TopicPartition, Long> offsets) {
        return Map.of();
    }

    @Override
    public void lookUpEnds() {
        throw new AssertionError("for jobs only");
    }

    @Override
    public void announce(Position input, Map<TopicPartition, Long> written) {
        throw new AssertionError("for jobs only");
    }

    @Override
    public void post(String name, String text) {}

    @Override
    public Map<String, Note> notes() {
        throw new AssertionError("for jobs only");
    }
}
