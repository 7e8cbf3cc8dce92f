package dev.millrace.connect.position;

import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.connect.position.PositionRecord.Claim;
import dev.millrace.connect.position.PositionRecord.Lineage;
import dev.millrace.rows.position.Positions;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The topic of positions in memory: the writers, their topics, and the states in which they agree. One thread at a time. */
public final class PositionImage {
    /** The worker's knowledge of its connectors. */
    public interface Deployed {
        /** Returns whether the connector exists, and is still of the same kind: a mirror or not. */
        boolean exists(String connector, boolean isMirror);

        /** Returns false during a rolling upgrade. No claim holds then, since a task could move to a worker that leaves its step unfinished. */
        boolean allWorkersHavePositions();

        /** Returns whether it is failed, paused or stopped. */
        boolean isHalted(String connector);

        /** Returns whether an operation has stopped it, and is going to start it again. */
        boolean isSuspended(String connector);
    }

    /** The note by which a mirror tells whether its topics may have a part of a transaction or of a comparison. */
    public static final String UNFINISHED = "unfinished";

    /** Stands in for the connector in the notes of the workers themselves. */
    public static final String WORKERS = "";

    public final Waits waits = new Waits();

    private final Deployed deployed;
    private final Map<String, WriterHistory> writers = new HashMap<>();
    private final Map<String, Set<WriterHistory>> claimants = new HashMap<>();
    private long lastOffset = -1;
    private long compactedUntil = -1;

    public PositionImage(Deployed deployed) {
        this.deployed = deployed;
    }

    /** @param record null for a tombstone, which removes the writer */
    public void apply(String connector, @Nullable PositionRecord record, long offset, long timeMs) {
        compactedUntil = offset > lastOffset + 1 ? offset - 1 : compactedUntil;
        lastOffset = offset;
        WriterHistory writer = writers.computeIfAbsent(connector, WriterHistory::new);
        if (record instanceof Announcement announcement) {
            writer.add(announcement, offset, timeMs, compactedUntil);
        } else if (record instanceof PositionRecord.Posting posting) {
            writer.notes.put(posting.name(), new Positions.Note(offset, posting.text()));
            if (Heartbeats.isHeartbeat(posting)) {
                writer.onHeartbeat(Heartbeats.timeOf(posting));
            } else if (Heartbeats.isAnswer(posting)) {
                writer.onAnswer(Heartbeats.timeOf(posting));
            } else if (connector.equals(WORKERS)) {
                waits.apply(posting, offset);
            } else if (posting.name().equals(LogPositions.MOVED)) {
                writer.onLogMoved(posting.text());
            } else if (posting.name().equals(LogPositions.EXCEPT)) {
                writer.onLogExceptions(posting.text());
            }
        } else if (record instanceof Claim claim) {
            release(writer);
            writer.claim = claim;
            writer.onGeneration(claim.generation());
            claim.topics()
                    .forEach(topic -> claimants
                            .computeIfAbsent(topic, absent -> new HashSet<>())
                            .add(writer));
        } else {
            release(writer);
            writers.remove(connector);
        }
    }

    private void release(WriterHistory writer) {
        claimants.values().forEach(ofTopic -> ofTopic.remove(writer));
        claimants.values().removeIf(Set::isEmpty);
    }

    /** Returns whether a connector has yet to claim its topics, or one of these further ones, and will. */
    public boolean lacksClaim(String connector, Set<String> topics) {
        Claim claim = writer(connector).claim;
        return (claim == null || !hasClaim(connector) || !claim.topics().containsAll(topics))
                && deployed.allWorkersHavePositions();
    }

    /** Returns the claims that void all positions of these topics' writers, by connector. */
    public Map<String, Claim> claimsThatVoid(Set<String> topics) {
        Map<String, Claim> claims = new HashMap<>();
        writers.forEach((name, writer) -> {
            Claim claim = writer.claim;
            if (claim != null && !Collections.disjoint(claim.topics(), topics)) {
                claims.put(name, new Claim(writer.generation + 1, claim.mirror(), claim.topics()));
            }
        });
        return claims;
    }

    private boolean hasClaim(String connector) {
        return isDeployed(writer(connector));
    }

    public boolean hasPosition(String connector) {
        return !writer(connector).states.isEmpty();
    }

    public boolean isUnfinished(String mirror) {
        return writer(mirror).isUnfinished();
    }

    /** Returns the halted writers whose topics have no part of a later state, with those topics. */
    public Map<String, Set<String>> restingWriters() {
        return writers.values().stream()
                .filter(this::isResting)
                .collect(Collectors.toMap(
                        writer -> writer.name,
                        writer -> Objects.requireNonNull(writer.claim).topics()));
    }

    boolean isResting(WriterHistory writer) {
        return isDeployed(writer)
                && deployed.isHalted(writer.name)
                && !writer.states.isEmpty()
                && !writer.isUnfinished();
    }

    public boolean hasNote(String connector, String name) {
        return writer(connector).notes.containsKey(name);
    }

    public Map<String, Positions.Note> notesOf(String connector) {
        return Map.copyOf(writer(connector).notes);
    }

    /** Returns the connectors whose claims hold. */
    public Set<String> deployedWriters() {
        return writers.keySet().stream().filter(this::hasClaim).collect(Collectors.toCollection(HashSet::new));
    }

    public long lastOffset() {
        return lastOffset;
    }

    /** Returns an empty history for an unknown connector. */
    WriterHistory writer(String connector) {
        WriterHistory known = writers.get(connector);
        return known == null ? new WriterHistory(connector) : known;
    }

    boolean isDeployed(WriterHistory writer) {
        return writer.claim != null
                && deployed.exists(writer.name, writer.isMirror())
                && deployed.allWorkersHavePositions();
    }

    /** Returns null for a topic without a writer, and for one with several, since their records are interleaved. */
    @Nullable
    WriterHistory writerOf(String topic) {
        WriterHistory only = null;
        for (WriterHistory writer : claimants.getOrDefault(topic, Set.of())) {
            if (isDeployed(writer)) {
                if (only != null) {
                    return null;
                }
                only = writer;
            }
        }
        return only;
    }

    /** Groups topics by their {@linkplain #writerOf writers}, and leaves out those without one. */
    Map<WriterHistory, Set<String>> byWriter(Set<String> topics) {
        Map<WriterHistory, Set<String>> found = new HashMap<>();
        for (String topic : topics) {
            WriterHistory writer = writerOf(topic);
            if (writer != null) {
                found.computeIfAbsent(writer, _ -> new HashSet<>()).add(topic);
            }
        }
        return found;
    }

    /** Returns a writer with all mirrors and jobs that it depends on. */
    Set<WriterHistory> withUpstream(WriterHistory writer) {
        Set<WriterHistory> found = new LinkedHashSet<>();
        addUpstream(writer, found);
        return found;
    }

    private void addUpstream(WriterHistory writer, Set<WriterHistory> found) {
        Lineage input = writer.lastInput();
        if (isDeployed(writer) && found.add(writer) && input != null) {
            input.writers().forEach(name -> addUpstream(writer(name), found));
        }
    }

    /**
     * A halted mirror stays at its last position, and so holds nothing up. An operation stops a job together with its sinks, which must not
     * leave its views behind in their last moments.
     */
    boolean isHaltedJob(WriterHistory writer) {
        return !writer.isMirror() && deployed.isHalted(writer.name) && !deployed.isSuspended(writer.name);
    }

    /**
     * Returns whether the writers' states in a range of numbers follow from the same states of the mirrors. Both ends of the range are
     * tried, since the mirrors' states at its start may be forgotten.
     */
    boolean agree(Collection<WriterHistory> some, long first, long last) {
        return agree(some, first) || agree(some, last);
    }

    private boolean agree(Collection<WriterHistory> some, long number) {
        for (WriterHistory writer : some) {
            WriterHistory.State state = writer.at(number);
            if (state == null || (some.size() > 1 && state.input() != null && !isCurrent(state.input(), number))) {
                return false;
            }
        }
        return true;
    }

    private boolean isCurrent(Lineage input, long number) {
        for (Map.Entry<String, List<Long>> source : input.sources().entrySet()) {
            WriterHistory mirror = writerOf(source.getKey());
            if (mirror != null) {
                WriterHistory.State state = mirror.at(number);
                if (state == null || !state.ends().of(source.getKey()).equals(source.getValue())) {
                    return false;
                }
            }
        }
        return true;
    }
}
