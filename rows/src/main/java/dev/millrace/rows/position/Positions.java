package dev.millrace.rows.position;

import dev.millrace.rows.contract.SourceTime;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * One task's access to the positions of its workers. Mirrors and jobs announce a position after its records are committed, and readers
 * never read a {@linkplain Kind#STEPPED stepped} topic beyond an announced end. So the newest position is always at or after all that a
 * reader has processed, and no reader has to store anything but its offsets.
 *
 * <p>Any thread. Methods answer from memory, unless they say that they wait for the brokers. Those throw a {@code KafkaException}.
 */
public interface Positions {
    /**
     * The name of the note by which a job says that it has halted between two steps. Its text is the number of another note, and it holds
     * until that one is replaced. The workers meanwhile announce the records that others write to the job's topics.
     */
    String AT_REST = "at-rest";

    /** How a topic is to be read. */
    enum Kind {
        /** It has no positions. */
        PLAIN,
        /** Its mirror has not reached its first position. */
        LOADING,
        /** It is read from position to position. A job's topic is so before its first position too. */
        STEPPED
    }

    /** A message among the threads of one job. Later ones have greater numbers. */
    record Note(long number, String text) {}

    /**
     * Waits for the brokers, and learns all that is announced so far. A reader calls it whenever it gets partitions, and again before it
     * uses its first records of a topic: a writer claims a topic before it writes there.
     */
    void sync();

    /** Returns a number that changes whenever any answer may have changed. */
    long version();

    /** Waits until the version is another one, or the time has passed. */
    void awaitChange(long version, long waitMs) throws InterruptedException;

    Kind kindOf(String topic);

    /** Returns whether a connector is deployed and has yet to claim its topics, which look plain until then. */
    boolean awaitsClaimOf(String connector);

    /** Returns the ends of the first loads of these topics so far. No position lies before them, so they may be read early. */
    Map<TopicPartition, Long> loaded(Set<String> topics);

    /** Returns the ends of these topics at their own writers' last positions, which need not agree. A topic without a position is left out. */
    Map<TopicPartition, Long> announced(Set<String> topics);

    /**
     * Returns the position to which a job steps next; null if there is none with further records. It may be older than the newest one, so
     * that jobs of different speeds have positions in common. Plain topics are ignored.
     *
     * @param topics all input of the job, on all instances
     * @param last the position of the previous step; null to get the newest position, even if it has no further records. Pass null after
     *     a start, a rebalance or a pause, and when the previous position no longer {@link #holds}
     */
    @Nullable
    Position nextStep(Set<String> topics, @Nullable Position last);

    /**
     * Returns the newest state that a sink can commit for its stepped topics. Topics of one source agree in it. A job that is failed, paused
     * or without a position holds only its own topics, which stay where they are.
     */
    Position newest(Set<String> topics);

    /** Returns those of the topics that share a mirror with one of the others, as of their writers' last results. */
    Set<String> sharingSource(Set<String> topics, Set<String> others);

    /** Returns the failed, paused and stopped jobs that keep some of these topics behind the others, with those topics. */
    Map<String, Set<String>> heldBack(Set<String> topics);

    /**
     * Returns whether a reader may still end its step at a position. If not, it goes on to the newest one: topics were created again or have
     * other writers, or the position is so old that compaction may have replaced its records.
     */
    boolean holds(Position position);

    /**
     * Returns the source's time of the newest position that lies within these offsets, by the name of the mirror or job that writes their
     * topics. It is {@linkplain SourceTime#UNKNOWN unknown} if no remembered position does. A writer whose positions have no times is left out.
     */
    Map<String, SourceTime> timesAt(Map<TopicPartition, Long> offsets);

    /** Returns the positions in the sources' logs at which topics have the records before these offsets: by topic, and then by mirror. */
    default Map<String, Map<String, String>> logPositionsAt(Map<TopicPartition, Long> offsets) {
        return Map.of();
    }

    /**
     * Declares all topics for which this task's connector announces positions; none if it has no positions. Call it after earlier producers
     * are fenced, and before the first record. Waits for the brokers, and {@linkplain #lookUpEnds looks up the ends}.
     */
    void claim(Set<String> topics);

    /** Waits for the brokers, so that the next announcement covers all records that anyone has written to the claimed topics. */
    void lookUpEnds();

    /**
     * Announces that a job's committed output is its whole result for a position. It may do so again with further output, as of plain
     * events or timers. Does nothing if nothing has changed.
     *
     * @param written the offsets after the last records, at least for the partitions that got some since the last call
     */
    void announce(Position input, Map<TopicPartition, Long> written);

    /** Sends a note to all threads of this job. It replaces the last one of its name. */
    void post(String name, String text);

    /** Returns the last notes of this job by their names, also those of its earlier runs. */
    Map<String, Note> notes();
}
