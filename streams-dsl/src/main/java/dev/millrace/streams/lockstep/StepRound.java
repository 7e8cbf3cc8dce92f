package dev.millrace.streams.lockstep;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.kafka.common.TopicPartition;

/**
 * The leader's present order to all threads of a job.
 *
 * @param term identifies a time in which no task moves or is rebuilt. A thread can join it only at its roll call
 * @param number counts the rounds of the term
 * @param ends the offsets to read to, of stepped input and of the job's own topics
 * @param timeMs the leader's wall clock when the step began, which is {@code now()} for all tasks; 0 before the first step
 * @param tickMs the time of a query's last tick; -1 in a roll call, and if the job has no ticks
 */
public record StepRound(
        String term, long number, Phase phase, Map<TopicPartition, Long> ends, long timeMs, long tickMs) {
    /** The work of a round. */
    public enum Phase {
        /** Process nothing, and report your tasks. */
        ROLL_CALL,
        /** There is no position yet. Read up to the ends, and report nothing. */
        LOAD,
        /** Read up to the ends, and commit all that other tasks have to read. */
        READ,
        /** All records of the step are processed. Send the held results, and commit. */
        FINISH
    }

    StepRound next(Phase nextPhase, Map<TopicPartition, Long> nextEnds) {
        return new StepRound(term, number + 1, nextPhase, nextEnds, timeMs, tickMs);
    }

    StepRound nextLoad(Map<TopicPartition, Long> nextEnds, long nextTickMs) {
        return new StepRound(term, number + 1, Phase.LOAD, nextEnds, timeMs, nextTickMs);
    }

    StepRound nextStep(Map<TopicPartition, Long> nextEnds, long wallClockMs, long nextTickMs) {
        return new StepRound(term, number + 1, Phase.READ, nextEnds, wallClockMs, nextTickMs);
    }

    String toText() {
        return term + "\n" + number + "\n" + phase + "\n" + textOf(ends) + "\n" + timeMs + "\n" + tickMs;
    }

    static StepRound parse(String text) {
        String[] lines = text.split("\n", -1);
        long timeMs = lines.length > 4 ? Long.parseLong(lines[4]) : 0; // An older leader sends none.
        long tickMs = lines.length > 5 ? Long.parseLong(lines[5]) : -1;
        return new StepRound(
                lines[0], Long.parseLong(lines[1]), Phase.valueOf(lines[2]), parseOffsets(lines[3]), timeMs, tickMs);
    }

    static String textOf(Map<TopicPartition, Long> offsets) {
        var text = new StringJoiner(" ");
        offsets.forEach(
                (partition, offset) -> text.add(partition.topic() + " " + partition.partition() + " " + offset));
        return text.toString();
    }

    static Map<TopicPartition, Long> parseOffsets(String text) {
        var offsets = new HashMap<TopicPartition, Long>();
        String[] words = text.split(" ", -1);
        for (int at = 0; at + 2 < words.length; at += 3) {
            offsets.put(new TopicPartition(words[at], Integer.parseInt(words[at + 1])), Long.parseLong(words[at + 2]));
        }
        return offsets;
    }
}
