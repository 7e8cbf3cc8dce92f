package dev.millrace.connect.position;

import dev.millrace.rows.contract.SourceEvent.Heartbeat;
import dev.millrace.rows.contract.SourceEvent.Reached;
import dev.millrace.rows.contract.SourceTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Decides which commits of a mirror are positions, and announces them. Task's thread only. */
public final class MirrorPositions {
    /** Others may write to a mirror's topics too. Its readers get those records after at most this time, or longer with many topics. */
    public static final long LOOKUP_MS = 5_000;

    private static final long LOOKUP_MS_PER_TOPIC = 15;

    /** The mirror's side of the topic of positions. Announcing and the methods named send don't wait for the brokers, and the others may. */
    public interface Port {
        /** Claims further topics, and looks up their ends. */
        void claimAlso(Set<String> topics);

        void lookUpEnds();

        boolean hasPosition();

        /** Returns whether the topics may have a part of a transaction or of a comparison, as any task has last stored it. */
        boolean isUnfinished();

        void setUnfinished(boolean isUnfinished);

        /** See {@link Announcer#announce}. The log's position is null if the mirror has none. */
        void announce(
                Map<TopicPartition, Long> written,
                boolean isLoading,
                Predicate<String> isFilled,
                @Nullable String logPosition);

        /** Sends a note of {@link LogPositions}. */
        void sendLogPosition(PositionRecord.Posting note);

        /** Tells that the last announcement has all changes up to a time. */
        void sendHeartbeat(SourceTime time);

        /** See {@link Heartbeats#answer}. */
        void sendAnswer(SourceTime requests);
    }

    /**
     * How far the records that a mirror has sent make up a state of its source.
     *
     * @param isWhole whether they end between two transactions or comparisons
     * @param isConfirmed whether the present reading has made up for all that an earlier one may have left unfinished
     * @param unfinishedTopics the topics that are in the middle of their own comparison. They keep their ends, so that the others go on
     */
    public record Completeness(boolean isWhole, boolean isConfirmed, Set<String> unfinishedTopics) {
        public static final Completeness UNFINISHED = new Completeness(false, false, Set.of());
        public static final Completeness EQUAL = new Completeness(true, true, Set.of());
    }

    private final Port port;
    private final WaitAnswers waits;
    private final Supplier<List<String>> writtenTopics;
    private final Supplier<List<String>> presentTopics;
    private final Set<String> claimed = new HashSet<>();
    private final Map<TopicPartition, Long> unannounced = new HashMap<>();
    private boolean hasStarted;
    private boolean hasPosition;
    private boolean isUnfinished;
    private boolean needsConfirmation;
    private long lookupAtMs;
    private @Nullable Heartbeat unannouncedHeartbeat;
    private @Nullable Reached reached;

    /** The contents of this task's last notes about its log's position. */
    private @Nullable String notedPosition;

    private @Nullable Set<String> notedExceptions;
    private SourceTime answered = new SourceTime(Waits.NONE);

    /**
     * @param writtenTopics the topics that have got records, or whose tables were found empty
     * @param presentTopics the topics of the tables that the source has
     */
    public MirrorPositions(
            Port port, WaitAnswers waits, Supplier<List<String>> writtenTopics, Supplier<List<String>> presentTopics) {
        this.port = port;
        this.waits = waits;
        this.writtenTopics = writtenTopics;
        this.presentTopics = presentTopics;
    }

    /** A source that starts again repeats an unfinished transaction, and the commits before the end of that are no positions. */
    public void onRestart() {
        needsConfirmation = isUnfinished || !hasPosition;
        reached = null;
    }

    public void beforeRecord(String topic) {
        if (!claimed.contains(topic)) {
            claim(Set.of(topic));
        }
    }

    private void claim(Set<String> needed) {
        Set<String> added = new HashSet<>(writtenTopics.get());
        added.addAll(presentTopics.get());
        added.addAll(needed);
        added.removeAll(claimed);
        if (!hasStarted || !added.isEmpty()) {
            port.claimAlso(added);
            claimed.addAll(added);
        }
        if (!hasStarted) {
            hasStarted = true;
            hasPosition = port.hasPosition();
            isUnfinished = port.isUnfinished();
            needsConfirmation = isUnfinished || !hasPosition;
        }
    }

    /** Stores that a commit of records is no position, so that a task that starts after a kill knows it. */
    public void beforeCommit(Completeness completeness) {
        if (hasPosition
                && !(completeness.isWhole() && completeness.unfinishedTopics().isEmpty())) {
            noteUnfinished();
        }
    }

    private void noteUnfinished() {
        if (!isUnfinished) {
            port.setUnfinished(true);
            isUnfinished = true;
        }
    }

    /** Notes that the committed records have all changes up to a time. Readers learn that once those are part of a position. */
    public void onCommittedUntil(Heartbeat heartbeat) {
        unannouncedHeartbeat = heartbeat;
    }

    /** Notes that the committed records make up the state at a position of the source's log. */
    public void onCommittedAt(Reached position) {
        reached = position;
    }

    /** Call it whenever all records are committed, also without new ones. */
    public void afterCommit(Completeness completeness, Map<TopicPartition, Long> written, long nowMs) {
        unannounced.putAll(written);
        waits.lastRequestMs(); // The next comparison answers only the requests that were seen before it.
        if (!hasStarted && completeness.isWhole()) {
            claim(Set.of());
        }
        needsConfirmation &= !completeness.isConfirmed();
        // A reading that has sent nothing yet, as during an outage, leaves the topics at their position.
        if ((completeness.isWhole() || (hasPosition && !isUnfinished)) && !needsConfirmation) {
            announce(completeness.unfinishedTopics(), nowMs);
        } else if (!hasPosition && !unannounced.isEmpty()) {
            port.announce(take(Set.of()), true, topic -> true, null);
        }
    }

    private void announce(Set<String> unfinishedTopics, long nowMs) {
        long intervalMs = Math.max(LOOKUP_MS, claimed.size() * LOOKUP_MS_PER_TOPIC);
        boolean looksUp = unfinishedTopics.isEmpty() && (isUnfinished || Math.abs(nowMs - lookupAtMs) >= intervalMs);
        if (looksUp) {
            claim(Set.of());
            port.lookUpEnds();
            lookupAtMs = nowMs;
            if (mayBeReplaced()) {
                return;
            }
        }
        if (!hasPosition && !unfinishedTopics.isEmpty()) {
            noteUnfinished(); // beforeCommit() stores no note until there is a position.
        }
        String logPosition = logPositionWithout(unfinishedTopics);
        if (looksUp || !hasPosition || !unannounced.isEmpty()) {
            port.announce(
                    take(unfinishedTopics),
                    false,
                    topic -> !unfinishedTopics.contains(topic)
                            && writtenTopics.get().contains(topic),
                    logPosition);
            hasPosition = true;
        }
        if (unannouncedHeartbeat != null) {
            if (logPosition != null && !logPosition.equals(notedPosition)) {
                port.sendLogPosition(LogPositions.moved(logPosition));
                notedPosition = logPosition;
            }
            send(unannouncedHeartbeat, unfinishedTopics);
            unannouncedHeartbeat = null;
        }
        if (isUnfinished && unfinishedTopics.isEmpty()) {
            port.setUnfinished(false);
            isUnfinished = false;
        }
    }

    /** Returns the log's position, after it has told the readers for which topics that does not hold. */
    private @Nullable String logPositionWithout(Set<String> unfinishedTopics) {
        if (reached == null) {
            return null;
        }
        Set<String> except = new HashSet<>(reached.except());
        except.addAll(unfinishedTopics);
        if (!except.equals(notedExceptions)) {
            port.sendLogPosition(LogPositions.except(except));
            notedExceptions = except;
            notedPosition = null;
        }
        return reached.position();
    }

    private void send(Heartbeat heartbeat, Set<String> unfinishedTopics) {
        SourceTime time = heartbeat.time().without(unfinishedTopics.stream());
        port.sendHeartbeat(time);
        SourceTime requests = waits.answeredBy(time);
        if (!heartbeat.isEstimate() && !requests.equals(answered)) {
            port.sendAnswer(requests);
            answered = requests;
        }
    }

    /** Returns whether another task has stored an unfinished state, while this one has no new commit to show that it is still the writer. */
    private boolean mayBeReplaced() {
        return !isUnfinished && unannounced.isEmpty() && hasPosition && port.isUnfinished();
    }

    private Map<TopicPartition, Long> take(Set<String> exceptTopics) {
        Map<TopicPartition, Long> taken = new HashMap<>(unannounced);
        taken.keySet().removeIf(partition -> exceptTopics.contains(partition.topic()));
        unannounced.keySet().removeAll(taken.keySet());
        return taken;
    }
}
