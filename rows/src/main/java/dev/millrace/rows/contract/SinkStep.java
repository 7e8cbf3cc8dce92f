package dev.millrace.rows.contract;

import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One attempt to write the records between two positions, which a target commits together. They come in batches of the usual size, and
 * without other records between them. The attempt ends when the writer throws, or when its context has another step or none. The writer
 * then rolls back, and the worker delivers the records again, up to the newest position. Task's thread only.
 */
public interface SinkStep {
    /** Returns whether the present batch ends a pass over the records. The writer then commits, unless it has put some off. */
    boolean isLastBatch();

    /** Returns whether a mirror or job is still writing the step, which may take any time. After a restart, the step waits for its end. */
    default boolean isOpenEnded() {
        return false;
    }

    /** Returns the topics of which the step has delivered records so far. */
    default Set<String> topics() {
        return Set.of();
    }

    /** Has a record delivered again in a further pass. */
    void putOff(SinkRecord record);

    /** Ends this attempt, and asks for another at once. */
    void restart();

    int restarts();

    /** Returns whether a later record of the step has the same key. This is known after a restart, from the first pass's last batch on. */
    boolean isSuperseded(SinkRecord record);

    /** Returns whether the task also reads topics without positions. */
    boolean hasPlainInput();

    /** Ends this attempt, and has its records delivered outside any step. The worker warns of that, with the reason. */
    void split(String reason);
}
