package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSignal;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Sends the changes of a task that follows a log, and obeys its {@link MirrorSignal}s, in steps of bounded size. */
public final class LogRelay {

    /** The log waits for so many steps of a comparison, so that the changes of a small table are one group. */
    private static final int GROUP_STEPS_MAX = 500;

    /** A TRUNCATE may come in the middle of another table's comparison, so each has a workspace. */
    public record Ports(Round.Workspace readings, Round.Workspace changes, Scratch keys) implements AutoCloseable {
        /** Frees the files. They can be used again. */
        @Override
        public void close() {
            readings.scratch().close();
            changes.scratch().close();
            keys.close();
        }
    }

    private final Ports ports;
    private final Conversion conversion;
    private final MirrorOffsets offsets;
    private final MirrorRecords records;
    private final MirrorOutput out;
    private final @Nullable DeliveredKeys delivered;
    private final Queue<SourceRecord> input = new ArrayDeque<>();

    /** Work for which the input waits. Each step tells whether more is left. */
    private final Queue<BooleanSupplier> urgent = new ArrayDeque<>();

    /** The topics whose digests are cleared. */
    private final Set<String> changing = new HashSet<>();

    private @Nullable Round round;

    /** The signal of the comparison that runs between the changes. */
    private @Nullable SourceRecord aside;

    private int groupSteps;
    private boolean isInTransaction;
    private boolean hasCaughtUp;

    public LogRelay(
            Ports ports, Conversion conversion, MirrorOffsets offsets, MirrorRecords records, MirrorOutput out) {
        this.ports = ports;
        this.conversion = conversion;
        this.offsets = offsets;
        this.records = records;
        this.out = out;
        this.delivered = conversion.hasTransformations() ? new DeliveredKeys(ports.keys()) : null;
    }

    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** Returns the number of rows that wait for their comparison. */
    public long compared() {
        return round == null ? 0 : round.compared();
    }

    /** @param task asked when there is room for its next records */
    public void step(Supplier<List<SourceRecord>> task) {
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
        if (!round.step()) {
            out.accept(aside, null);
            endRound();
            return true;
        }
        if (out.isInGroup() && ++groupSteps > GROUP_STEPS_MAX) {
            out.endGroup();
        }
        return out.isInGroup() || round.isFull();
    }

    private boolean beginsLargeGroup() {
        return !input.isEmpty()
                && isChange(input.element())
                && input.stream().noneMatch(record -> MirrorSignal.of(record) == MirrorSignal.COMMIT);
    }

    private void learnKeys() {
        DeliveredKeys keys = delivered;
        if (keys != null) {
            input.stream()
                    .filter(LogRelay::isChange)
                    .map(SourceRecord::topic)
                    .distinct()
                    .filter(topic -> !keys.knows(topic))
                    .forEach(topic -> afterCommit(
                            topic,
                            () -> urgent.add(keys.learn(topic, ports.changes().topics(), records))));
        }
    }

    private static boolean isChange(SourceRecord record) {
        return record.topic() != null && Mirror.LOG.equals(record.sourcePartition());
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

    private void take(SourceRecord record) {
        MirrorSignal signal = MirrorSignal.of(record);
        if (signal != null) {
            obey(signal, record);
        } else if (isChange(record)) {
            change(record);
        } else if (round != null) {
            conversion.addRow(record, round);
        }
    }

    private void obey(MirrorSignal signal, SourceRecord record) {
        List<String> topics = MirrorSignal.topics(record);
        switch (signal) {
            case FOLLOW -> throw new IllegalStateException("a task follows its log once");
            case STORE -> out.accept(record, null);
            case COMMIT -> {
                isInTransaction = false;
                out.endGroup();
            }
            case TRUNCATE -> topics.forEach(topic -> afterCommit(topic, () -> truncate(topic)));
            case READ, READ_AMID_CHANGES, READ_ON -> afterCommit(topics.get(0), () -> beginRound(signal, topics));
            case PROGRESS -> {
                if (round != null && round.sendsAtOnce(topics.get(0))) {
                    out.accept(record, null);
                }
            }
            case COMPARE -> {
                Round read = Objects.requireNonNull(round);
                read.include(topics);
                read.leaveGroupOpen();
                isInTransaction = true;
                urgent.add(read::step);
                urgent.add(() -> {
                    endRound();
                    return false;
                });
            }
            case COMPARE_ASIDE -> {
                Objects.requireNonNull(round).include(topics);
                aside = record;
            }
            case CANCEL -> endRound();
            case CAUGHT_UP -> hasCaughtUp = true;
        }
    }

    private void beginRound(MirrorSignal kind, List<String> topics) {
        round = new Round(kind, ports.readings(), offsets, records, out);
        round.listen(this::isNews);
        if (kind == MirrorSignal.READ_AMID_CHANGES) {
            round.include(topics);
        }
    }

    private void endRound() {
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
        SourceRecord offset = withoutDigest(topic);
        var comparison = new Comparison(
                new Snapshot(topic, workspace.scratch()),
                workspace.topics(),
                workspace.scratch(),
                records,
                tombstone -> {
                    if (isNews(tombstone)) {
                        out.accept(offset, tombstone);
                    }
                });
        urgent.add(comparison::step);
    }

    private void beginChange(String topic) {
        isInTransaction = true;
        out.beginGroup();
        if (changing.add(topic)) {
            out.accept(withoutDigest(topic), null);
        }
    }

    private SourceRecord withoutDigest(String topic) {
        return MirrorOffsets.ofTopic(topic, offsets.key(topic), "");
    }

    /** Notes a record's key. Returns false for a tombstone that is known to delete nothing. */
    private boolean isNews(ProducerRecord<byte[], byte[]> record) {
        return delivered == null
                || !delivered.knows(record.topic())
                || delivered.note(record.topic(), record.key(), record.value());
    }
}
