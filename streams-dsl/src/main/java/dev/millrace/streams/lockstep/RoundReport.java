package dev.millrace.streams.lockstep;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A thread's last answer to the leader.
 *
 * @param round the number of the round that the thread has done, or {@link #LOST}
 * @param wantsStep after reading, whether a later position may correct a row that fails at this one. After finishing, whether the thread
 *     has had further results, as of plain events or timers
 * @param written the offsets after the records that the thread has written in this term
 */
record RoundReport(
        String term,
        String member,
        long round,
        boolean wantsStep,
        Set<String> tasks,
        Map<TopicPartition, Long> written) {
    /** The thread has missed the roll call, so the leader has to begin a new term. */
    static final long LOST = -1;

    String toText() {
        return term + "\n" + member + "\n" + round + "\n" + wantsStep + "\n" + String.join(" ", tasks) + "\n"
                + StepRound.textOf(written);
    }

    static RoundReport parse(String text) {
        String[] lines = text.split("\n", -1);
        return new RoundReport(
                lines[0],
                lines[1],
                Long.parseLong(lines[2]),
                Boolean.parseBoolean(lines[3]),
                Set.of(lines[4].split(" ", -1)),
                StepRound.parseOffsets(lines[5]));
    }
}
