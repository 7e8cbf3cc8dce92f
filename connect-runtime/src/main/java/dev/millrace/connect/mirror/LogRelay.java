package dev.millrace.connect.mirror;

import dev.millrace.connect.position.MirrorPositions;
import dev.millrace.rows.contract.SourceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Sends the changes of a task that follows a log, and applies its other {@link SourceEvent}s, in steps of bounded size. */
public final class LogRelay {

    /** The log waits for so many steps of a comparison, so that the changes of a small table are one group. */
    private static final int GROUP_STEPS_MAX = 500;

    /**
     * A TRUNCATE may come in the middle of another table's comparison, so each has a workspace.
     *
     * @param rows the file in which the rows of the present reading wait for their comparison
     */
    public record Ports(Round.Workspace readings, Round.Workspace changes, Scratch keys, KeptScratch rows)
            implements AutoCloseable {
        /** Closes the files. They can be used again. */
        @Override
        public void close() {
            readings.scratch().close();
            changes.scratch().close();
            keys.close();
            rows.close();
        }
    }

    private final Ports ports;
    private final Conversion conversion;
    private final MirrorOffsets offsets;
    private final MirrorRecords records;
    private final MirrorOutput out;
    private final DeliveredKeys delivered;
    private final Checkpoints checkpoints;
    private final Queue<SourceEvent> input = new ArrayDeque<>();

    /** Work for which the input waits. Each step tells whether more is left. */
    private final Queue<BooleanSupplier> urgent = new ArrayDeque<>();

    /** The topics whose digests are cleared. */
    private final Set<String> changing = new HashSet<>();

    /** The topics that a cancelled round has changed in part, and that no later one has finished. */
    private final Set<String> abandoned = new HashSet<>();

    private @Nullable Round round;
    private List<String> roundTopics = List.of();

    /** While a comparison runs between the changes, the offset to store at its end. */
    private SourceEvent.@Nullable Offset aside;

    private SourceEvent.Outdated outdated = SourceEvent.Outdated.NONE;
    private Set<String> filtered = Set.of();
    /** The last time that the task has told, and that of the reading, whose records may come between later changes. */
    private SourceEvent.@Nullable Time time;

    private SourceEvent.@Nullable Time roundTime;

    private int groupSteps;
    private boolean isInTransaction;
    private boolean isConsistent;

    /** Whether tables were loaded while the log waited. Their rows may be from a later time than the log's next transactions. */
    private boolean isAheadOfLog;

    private boolean hasCaughtUp;

    public LogRelay(
            Ports ports, Conversion conversion, MirrorOffsets offsets, MirrorRecords records, MirrorOutput out) {
        this.ports = ports;
        this.conversion = conversion;
        this.offsets = offsets;
        this.records = records;
        this.out = out;
        this.delivered = new DeliveredKeys(ports.keys());
        this.checkpoints = new Checkpoints(ports.rows(), offsets, out);
    }

    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** @param topics returns those of the tables that the source still has */
    public MirrorPositions.Completeness completeness(Supplier<List<String>> topics) {
        if (!abandoned.isEmpty()) {
            abandoned.retainAll(topics.get());
        }
        Set<String> unfinished = new HashSet<>(abandoned);
        unfinished.addAll(outdated.topics());
        if (round != null) {
            unfinished.addAll(round.changedTopics());
        }
        return new MirrorPositions.Completeness(
                !isInTransaction && !outdated.holdsAll() && (isConsistent || !isAheadOfLog), isConsistent, unfinished);
    }

    /** Returns the number of rows that wait for their comparison. */
    public long compared() {
        return round == null ? 0 : round.compared();
    }

    /** @param task asked when there is room for its next records */
    public void step(Supplier<List<SourceEvent>> task) {
        if (!urgent.isEmpty()) {
            if (!urgent.element().getAsBoolean()) {
                urgent.remove();
            }
            return;
        }
        if (input.isEmpty()) {
            if (compareAside()) {
                return;
            }
            input.addAll(task.get());
            learnKeys();
            if (!isInTransaction && beginsLargeGroup()) {
                out.commit(); // It may have to read a topic later.
                return;
            }
        }
        while (!input.isEmpty() && urgent.isEmpty()) {
            take(input.remove());
        }
    }

    /** Returns whether the log has to wait. */
    private boolean compareAside() {
        if (aside == null || round == null || isInTransaction) {
            return false;
        }
        setTime(roundTime);
        if (!round.step()) {
            out.store(aside);
            checkpoints.clear();
            endRound();
            return true;
        }
        if (out.isInGroup() && ++groupSteps > GROUP_STEPS_MAX) {
            out.endGroup();
        }
        return out.isInGroup() || round.isFull();
    }

    private void setTime(SourceEvent.@Nullable Time next) {
        if (next != null) {
            out.setTime(next.epochMicros());
        }
    }

    private boolean beginsLargeGroup() {
        return (input.peek() instanceof SourceEvent.Changes || input.peek() instanceof SourceEvent.Time)
                && input.stream().noneMatch(SourceEvent.Commit.class::isInstance);
    }

    private void learnKeys() {
        if (conversion.hasTransformations() || !filtered.isEmpty()) {
            input.stream()
                    .flatMap(event ->
                            event instanceof SourceEvent.Changes changes ? changes.records().stream() : Stream.empty())
                    .map(SourceRecord::topic)
                    .distinct()
                    .filter(topic -> !delivered.knows(topic) && keepsTombstonesBack(topic))
                    .forEach(topic -> afterCommit(
                            topic,
                            () -> urgent.add(
                                    delivered.learn(topic, ports.changes().topics(), records))));
        }
    }

    /** Returns whether a topic gets only some rows of its table, and so no tombstones for the others. */
    private boolean keepsTombstonesBack(String topic) {
        return conversion.hasTransformations() || filtered.contains(topic);
    }

    /** A topic is read as far as it is committed. A task sees to it that no group has to be divided for that. */
    private void afterCommit(String topic, Runnable work) {
        if (!isInTransaction || out.isUncommitted(topic)) {
            out.commit();
        }
        urgent.add(() -> {
            work.run();
            return false;
        });
    }

    private void take(SourceEvent event) {
        if (event instanceof SourceEvent.Changes changes) {
            changes.records().forEach(this::change);
        } else if (event instanceof SourceEvent.Offset offset) {
            out.store(offset);
        } else if (event instanceof SourceEvent.Time next) {
            time = next;
            setTime(next);
        } else if (event instanceof SourceEvent.Commit) {
            isInTransaction = false;
            out.endGroup();
        } else if (event instanceof SourceEvent.Truncate truncate) {
            truncate.topics().forEach(topic -> afterCommit(topic, () -> truncate(topic)));
        } else if (event instanceof SourceEvent.Read read) {
            afterCommit(read.topics().get(0), () -> beginRound(read));
        } else if (event instanceof SourceEvent.Cancel) {
            abandoned.addAll(round == null ? Set.of() : round.changedTopics());
            roundTopics = List.of();
            endRound();
        } else if (event instanceof SourceEvent.Consistent) {
            isConsistent = true;
        } else if (event instanceof SourceEvent.Outdated named) {
            outdated = named;
        } else if (event instanceof SourceEvent.Filtered named) {
            filtered = named.topics();
        } else if (event instanceof SourceEvent.Heartbeat heartbeat) {
            out.onReadUntil(heartbeat);
        } else if (event instanceof SourceEvent.Reached reached) {
            out.onReached(reached);
        } else if (event instanceof SourceEvent.CaughtUp) {
            hasCaughtUp = true;
        } else if (round != null) { // The rows of a cancelled reading may still arrive.
            takeForReading(event, round);
        }
    }

    private void takeForReading(SourceEvent event, Round reading) {
        if (event instanceof SourceEvent.Rows rows) {
            setTime(roundTime);
            // The listener would miss the keys of a batch.
            boolean notesKeys = roundTopics.stream().anyMatch(delivered::knows);
            conversion.addRows(notesKeys ? new ArrayList<>(rows.records()) : rows.records(), reading);
        } else if (event instanceof SourceEvent.Progress progress && reading.sendsAtOnce(progress.topic())) {
            out.store(progress.offset());
        } else if (event instanceof SourceEvent.Checkpoint checkpoint) {
            reading.checkpoint(checkpoint, !keepsTombstonesBack(checkpoint.topic()));
        } else if (event instanceof SourceEvent.Compare compare) {
            reading.include(compare.topics());
            reading.leaveGroupOpen();
            isAheadOfLog = true;
            isInTransaction = true;
            urgent.add(reading::step);
            urgent.add(() -> {
                checkpoints.clear();
                endRound();
                return false;
            });
        } else if (event instanceof SourceEvent.CompareAside compare) {
            reading.include(compare.topics());
            aside = compare.done();
            roundTime = time;
        }
    }

    private void beginRound(SourceEvent.Read read) {
        if (read.kind() != SourceEvent.Read.Kind.CONTINUED) {
            checkpoints.clear();
        }
        round = new Round(read.kind(), ports.readings(), offsets, records, out, checkpoints);
        roundTopics = read.topics();
        roundTime = time;
        round.listen(this::isNews);
        if (read.kind() == SourceEvent.Read.Kind.AMID_CHANGES || read.kind() == SourceEvent.Read.Kind.CONTINUED) {
            round.include(read.topics());
        }
    }

    private void endRound() {
        roundTopics.forEach(abandoned::remove);
        round = null;
        aside = null;
        groupSteps = 0;
        changing.clear();
        ports.readings().scratch().close();
    }

    private void change(SourceRecord change) {
        ProducerRecord<byte[], byte[]> record = conversion.change(change);
        if (record == null) {
            return;
        }
        beginChange(record.topic());
        if (round != null) {
            round.onChange(record.topic(), record.key());
        }
        if (isNews(record)) {
            out.accept(change, records.change(record));
        }
    }

    private void truncate(String topic) {
        beginChange(topic);
        Round.Workspace workspace = ports.changes();
        workspace.scratch().close();
        SourceRecord origin = MirrorOffsets.changing(topic, offsets.key(topic));
        var comparison = new Comparison(
                new Snapshot(topic, workspace.scratch()),
                workspace.topics(),
                workspace.scratch(),
                records,
                tombstone -> {
                    if (isNews(tombstone)) {
                        out.accept(origin, tombstone);
                    }
                });
        urgent.add(comparison::step);
    }

    private void beginChange(String topic) {
        isInTransaction = true;
        out.beginGroup();
        if (changing.add(topic)) {
            out.store(MirrorOffsets.ofTopic(topic, offsets.key(topic), ""));
        }
    }

    /** Notes a record's key. Returns false for a tombstone that is known to delete nothing. */
    private boolean isNews(ProducerRecord<byte[], byte[]> record) {
        return !delivered.knows(record.topic()) || delivered.note(record.topic(), record.key(), record.value());
    }
}
