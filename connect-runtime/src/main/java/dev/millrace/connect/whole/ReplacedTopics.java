package dev.millrace.connect.whole;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the replaced topics of a sink: topics that are being filled again, as after a reload, and whose new rows are to replace their old rows in the target.
 * A topic is complete when its source or job has written all new rows to it. A topic is tracked until the sink has written those rows. Task's thread only.
 */
public final class ReplacedTopics {
    private static final long LOOK_MS = 100;

    /** The topics to which their sources or jobs have written all new rows, and the end offsets that the sink must reach to have those rows. */
    public record Complete(Set<String> topics, Map<TopicPartition, Long> ends) {
        static final Complete NONE = new Complete(Set.of(), Map.of());
    }

    /** The sources and jobs that write a sink's topics, directly or through other topics. */
    public interface Writers {
        /**
         * Returns which of these topics are complete. A topic that depends on a halted source or job is left out. Returns null while a source or job is still
         * filling one of the topics, or while their state is unknown.
         */
        @Nullable
        Complete look(Set<String> topics);
    }

    private final Writers writers;
    private final Set<String> names = new HashSet<>();
    private @Nullable Complete complete;
    private long lookAtMs;

    public ReplacedTopics(Writers writers) {
        this.writers = writers;
    }

    public Set<String> names() {
        return names;
    }

    public void set(Set<String> topics) {
        names.clear();
        names.addAll(topics);
        lookAgain();
    }

    /** Returns the topics that were complete at the last look at their writers. While there are none, it looks again, at most every {@link #LOOK_MS}. */
    public Complete complete(long nowMs) {
        if (!names.isEmpty() && (complete == null || complete.topics.isEmpty()) && nowMs >= lookAtMs) {
            lookAtMs = nowMs + LOOK_MS;
            complete = writers.look(names);
        }
        return Objects.requireNonNullElse(complete, Complete.NONE);
    }

    /**
     * Returns whether a replacement may be making progress. Returns false if no topic is being replaced, or if the last look at the writers has shown that all
     * replaced topics wait for a halted source or job.
     */
    public boolean areUnderWay() {
        return !names.isEmpty() && !Complete.NONE.equals(complete);
    }

    public void onCompleted(Set<String> topics) {
        if (names.removeAll(topics)) {
            lookAgain();
        }
    }

    void lookAgain() {
        complete = null;
        lookAtMs = 0;
    }
}
