package dev.millrace.connect.worker.answer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters of one instance of a job since its start. They include the job's repartition and changelog topics.
 *
 * @param missingTopics the input topics that it waits for
 * @param consumed the records that it has polled
 * @param produced the records that it has sent to topics
 * @param failed the records that it has set aside after an error
 * @param lag the records in its partitions that it has not processed; null if unknown
 * @param threads its members in the job's group
 * @param busy whether a thread does anything but wait for records
 * @param warnings the findings that follow from the counters, each with its remedy
 */
public record JobFigures(
        Phase phase,
        List<String> missingTopics,
        long consumed,
        long processed,
        long produced,
        Dropped dropped,
        long failed,
        @Nullable Long lag,
        int threads,
        boolean busy,
        List<String> warnings) {

    public static final JobFigures NONE =
            new JobFigures(Phase.STARTING, List.of(), 0, 0, 0, new Dropped(0, 0, 0), 0, null, 0, false, List.of());

    public enum Phase {
        /** Checks its topics, and joins its group for the first time. */
        STARTING,
        /** Waits for input topics that do not exist. */
        WAITING,
        REBALANCING,
        /** Reads changelogs into its stores. */
        RESTORING,
        PROCESSING
    }

    /**
     * The records that the job's operators have dropped.
     *
     * @param late their window was closed
     * @param unmatched an inner join found no partner
     * @param invalid they lack a key, a value or a valid time
     */
    public record Dropped(long late, long unmatched, long invalid) {

        public long total() {
            return late + unmatched + invalid;
        }
    }
}
