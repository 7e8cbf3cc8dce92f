package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.Scratch;
import dev.millrace.connect.mirror.SupersededRecords;
import dev.millrace.rows.contract.OffsetSet;
import dev.millrace.rows.contract.SinkStep;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a step, which is one transaction of the sink's writer. The writer may postpone records with {@link #putOff}. The step's input is then read
 * again in a further pass, which delivers only the postponed records. Task's thread only.
 */
public final class OpenStep implements SinkStep {
    private final int restarts;
    private final boolean hasPlainInput;
    private final Set<TopicPartition> partitions;
    private final @Nullable SupersededRecords keys;
    private @Nullable OffsetSet superseded;

    /** The records to deliver in this pass; null in the first pass, which delivers all records. */
    private @Nullable OffsetSet due;

    private OffsetSet putOff = new OffsetSet();
    private Set<String> putOffTopics = new HashSet<>();

    private boolean isLastBatch;
    private boolean isOpenEnded;
    int batches;
    boolean wantsRestart;

    @Nullable
    String splitReason;

    /** @param partitions a live view of those that the step has records of */
    OpenStep(int restarts, boolean hasPlainInput, Scratch scratch, Set<TopicPartition> partitions) {
        this.partitions = partitions;
        this.restarts = restarts;
        this.hasPlainInput = hasPlainInput;
        this.keys = restarts == 0 ? null : new SupersededRecords(scratch);
    }

    /**
     * Returns whether a record is to be delivered in this pass. Call it after the record has passed the transformations. In the first pass after the writer has
     * restarted the step, this method also notes the record's key, which {@link #isSuperseded} needs.
     */
    public boolean takes(SinkRecord record) {
        if (keys != null && due == null) {
            keys.add(record);
        }
        return due == null || due.contains(record);
    }

    /** Returns whether {@link #takes} can be skipped: this pass has all records, and their keys need not be noted. */
    public boolean takesAll() {
        return keys == null && due == null;
    }

    /** Begins the next pass, and returns its topics; none if the step is done. */
    Set<String> nextPass() {
        Set<String> topics = putOffTopics;
        due = putOff;
        putOff = new OffsetSet();
        putOffTopics = new HashSet<>();
        return topics;
    }

    void onBatch(boolean isLast, boolean lacksEnd) {
        batches++;
        isLastBatch = isLast;
        isOpenEnded = lacksEnd;
    }

    @Override
    public boolean isOpenEnded() {
        return isOpenEnded;
    }

    @Override
    public boolean isLastBatch() {
        return isLastBatch;
    }

    @Override
    public Set<String> topics() {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    @Override
    public void putOff(SinkRecord record) {
        putOff.add(record);
        putOffTopics.add(record.originalTopic());
    }

    @Override
    public void restart() {
        wantsRestart = true;
    }

    @Override
    public int restarts() {
        return restarts;
    }

    @Override
    public boolean isSuperseded(SinkRecord record) {
        if (superseded == null) {
            superseded = Objects.requireNonNull(keys, "a first attempt notes no keys")
                    .find();
        }
        return superseded.contains(record);
    }

    @Override
    public boolean hasPlainInput() {
        return hasPlainInput;
    }

    @Override
    public void split(String reason) {
        splitReason = reason;
    }
}
