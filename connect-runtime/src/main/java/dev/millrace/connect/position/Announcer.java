package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.connect.position.PositionRecord.Claim;
import dev.millrace.connect.position.PositionRecord.Lineage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Follows the ends of one task's topics, and makes its claims and announcements. One thread at a time. */
public final class Announcer {
    private final PositionImage image;
    private final String connector;
    private final boolean isMirror;

    /** Has an entry for each claimed topic. */
    private final Map<String, List<Long>> ends = new HashMap<>();

    private @Nullable Announcement lastMade;

    /** This task's last list of all ends, until it is read back. It will replace the stored base. */
    private @Nullable Map<String, List<Long>> unreadBase;

    /** The topics that were claimed before this task, and that it has not taken over; null until its first claim. */
    private @Nullable Set<String> released;

    public Announcer(PositionImage image, String connector, boolean isMirror) {
        this.image = image;
        this.connector = connector;
        this.isMirror = isMirror;
    }

    /** Returns the announcement of these ends in place of a writer that {@linkplain PositionImage#restingWriters rests}, if it has news. */
    public static Optional<Announcement> whileResting(
            PositionImage image, String connector, Map<TopicPartition, Long> found) {
        WriterHistory writer = image.writer(connector);
        if (!image.isResting(writer)) {
            return Optional.empty();
        }
        var standIn = new Announcer(image, connector, writer.isMirror());
        boolean needsClaim = standIn.beginLookup(
                        Objects.requireNonNull(writer.claim).topics())
                .apply(found)
                .isPresent();
        return needsClaim ? Optional.empty() : standIn.announce(Map.of(), false, writer.lastInput(), topic -> false);
    }

    public Set<String> topics() {
        return Set.copyOf(ends.keySet());
    }

    public void retain(Set<String> topics) {
        ends.keySet().retainAll(topics);
        released = null;
    }

    /**
     * Begins a lookup of these topics' ends. Other instances of a job may announce more meanwhile, so only the ends known before it tell
     * whether a topic has lost records.
     *
     * @return takes the found ends, and returns the claim to write unless the stored one is right
     */
    public Function<Map<TopicPartition, Long>, Optional<Claim>> beginLookup(Set<String> topics) {
        TopicEnds announced = image.writer(connector).announced;
        long generation = image.writer(connector).generation;
        return found -> {
            topics.forEach(topic -> ends.put(topic, List.of()));
            TopicEnds.advance(ends, found);
            lastMade = null; // If it was lost, it is made again.
            boolean hasLostRecords = new TopicEnds(ends, Map.of()).isBehind(announced, topics);
            var claim = new Claim(generation + (hasLostRecords ? 1 : 0), isMirror, topicsToClaim());
            return claim.equals(image.writer(connector).claim) ? Optional.empty() : Optional.of(claim);
        };
    }

    /** Keeps the topics that a successor has added. A task that wakes from a long pause does not know yet that it has one. */
    private Set<String> topicsToClaim() {
        Claim stored = image.writer(connector).claim;
        Set<String> claimed = new HashSet<>(stored == null ? Set.of() : stored.topics());
        claimed.removeAll(ends.keySet());
        if (released == null) {
            released = Set.copyOf(claimed);
        }
        claimed.removeAll(released);
        claimed.addAll(ends.keySet());
        return Set.copyOf(claimed);
    }

    /**
     * Returns the announcement to write, unless it would say nothing new.
     *
     * @param isFilled tells whether a topic that no position has listed so far has all its rows
     */
    public Optional<Announcement> announce(
            Map<TopicPartition, Long> written, boolean isLoading, @Nullable Lineage input, Predicate<String> isFilled) {
        Map<TopicPartition, Long> claimed = new HashMap<>(written);
        claimed.keySet().removeIf(partition -> !ends.containsKey(partition.topic()));
        TopicEnds.advance(ends, claimed);
        WriterHistory stored = image.writer(connector);
        Map<String, List<Long>> listed = new HashMap<>(ends);
        // The announcements of a first load list topics that are not filled yet.
        boolean isFirstPosition = !isLoading && stored.states.isEmpty();
        listed.keySet().removeIf(topic -> (isFirstPosition || !stored.announced.has(topic)) && !isFilled.test(topic));
        Map<String, List<Long>> changed = new TopicEnds(stored.announced.base(), Map.of()).differing(listed);
        unreadBase = stored.announced.base().equals(unreadBase) ? null : unreadBase;
        // Lists of changes grow until the next full list. With 900 topics, that follows after 30 have changed.
        boolean listsAll = isFirstPosition
                || stored.base == null
                || unreadBase != null
                || (long) changed.size() * changed.size() > ends.size();
        var made = new Announcement(
                stored.generation, listsAll ? null : stored.base, listsAll ? listed : changed, isLoading, input, null);
        boolean isStored = isLoading == stored.states.isEmpty()
                && Objects.equals(input, stored.lastInput())
                && stored.announced.differing(listed).isEmpty();
        boolean isNew = !isStored && !made.equals(lastMade);
        lastMade = made;
        unreadBase = isNew && listsAll ? made.ends() : unreadBase;
        return isNew ? Optional.of(made) : Optional.empty();
    }
}
