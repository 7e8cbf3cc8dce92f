package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.rows.position.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** A topic of positions with its writers. Each of their topics has one partition. */
final class TestPositions implements PositionImage.Deployed {
    record Stored(String connector, PositionRecord record, long offset) {
        List<Object> key() {
            return List.of(connector, record.getClass(), record instanceof Announcement made && made.base() == null);
        }
    }

    final Set<String> halted = new HashSet<>();
    final Set<String> suspended = new HashSet<>();
    final Set<String> loading = new HashSet<>();
    final Set<String> deleted = new HashSet<>();
    final Map<TopicPartition, Long> ends = new HashMap<>();
    final List<Stored> records = new ArrayList<>();
    final PositionImage image = new PositionImage(this);
    long nowMs;
    boolean hasOldWorker;

    final class Writer {
        final String name;
        final Announcer announcer;
        final PositionChoice choice;
        Position at;
        long task;

        Writer(String name, boolean isMirror, String... topics) {
            this.name = name;
            this.announcer = new Announcer(image, name, isMirror);
            this.choice = new PositionChoice(image, name);
            Map<TopicPartition, Long> own = new HashMap<>(ends);
            own.keySet().removeIf(partition -> !Set.of(topics).contains(partition.topic()));
            announcer.beginLookup(Set.of(topics)).apply(own).ifPresent(this::write);
        }

        void write(PositionRecord record) {
            image.apply(name, record, records.size(), nowMs);
            records.add(new Stored(name, record, records.size()));
        }

        void note(PositionRecord.Posting note) {
            write(new PositionRecord.Posting(note.name(), LogPositions.signed(task, note.text())));
        }

        /** Adds a record to each of the topics. */
        void commit(String... topics) {
            commitAt(null, topics);
        }

        void commitAt(String logPosition, String... topics) {
            Stream.of(topics).forEach(topic -> ends.merge(first(topic), 1L, Long::sum));
            announcer
                    .announce(ends, false, null, topic -> !loading.contains(topic))
                    .ifPresent(record ->
                            write(record.at(logPosition == null ? null : LogPositions.signed(task, logPosition))));
        }

        /** Ends a step, after which the job's topic has as many records as its inputs together. */
        void finish(Position step) {
            at = step;
            ends.put(
                    first(name),
                    step.ends().values().stream().mapToLong(end -> end).sum());
            announcer
                    .announce(ends, false, choice.lineageOf(step), topic -> true)
                    .ifPresent(this::write);
        }

        void step(String... inputs) {
            finish(choice.nextStep(Set.of(inputs), at));
        }
    }

    static TopicPartition first(String topic) {
        return new TopicPartition(topic, 0);
    }

    Writer mirror(String name, String... topics) {
        return new Writer(name, true, topics);
    }

    Writer job(String topic) {
        return new Writer(topic, false, topic);
    }

    /** Returns the image of a worker that starts after a compaction. */
    PositionImage compacted() {
        Map<List<Object>, Stored> last = new HashMap<>();
        records.forEach(stored -> last.put(stored.key(), stored));
        var read = new PositionImage(this);
        records.stream()
                .filter(last::containsValue)
                .forEach(stored -> read.apply(stored.connector(), stored.record(), stored.offset(), nowMs));
        return read;
    }

    @Override
    public boolean exists(String connector, boolean isMirror) {
        return !deleted.contains(connector);
    }

    @Override
    public boolean allWorkersHavePositions() {
        return !hasOldWorker;
    }

    @Override
    public boolean isHalted(String connector) {
        return halted.contains(connector);
    }

    @Override
    public boolean isSuspended(String connector) {
        return suspended.contains(connector);
    }
}
