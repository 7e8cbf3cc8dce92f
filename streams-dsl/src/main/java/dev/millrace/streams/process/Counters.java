package dev.millrace.streams.process;

import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.process.count.InputGaps;
import dev.millrace.streams.process.count.TopicCounts;
import java.util.concurrent.atomic.LongAdder;

/** Counts the work of an application since its start. Tasks add to it; any thread reads it. */
public final class Counters {

    public final LongAdder consumed = new LongAdder();
    public final LongAdder processed = new LongAdder();
    public final LongAdder produced = new LongAdder();
    /** Records dropped because their window was closed. */
    public final LongAdder droppedLate = new LongAdder();
    /** The late records whose window the end of an earlier input has closed, within its grace period. */
    public final LongAdder droppedAfterEnd = new LongAdder();
    /** Records dropped because an inner join found no partner for them. */
    public final LongAdder droppedUnmatched = new LongAdder();
    /** The late and unmatched records by operator. */
    public final DroppedRecords dropped = new DroppedRecords();

    /** Records dropped for a null key, a null value to be aggregated, or a negative timestamp. */
    public final LongAdder droppedInvalid = new LongAdder();
    /** Records dropped because they failed and the policy is to continue. */
    public final LongAdder failed = new LongAdder();

    public final LongAdder deadLettered = new LongAdder();
    public final LongAdder commits = new LongAdder();
    public final LongAdder restored = new LongAdder();
    public final LongAdder tasksRebuilt = new LongAdder();

    public final InputGaps gaps = new InputGaps();

    /** The records that tasks have taken from each topic, also those that they can't read. */
    public final TopicCounts read = new TopicCounts();

    /** The records passed to the producer, for each topic. */
    public final TopicCounts written = new TopicCounts();
}
