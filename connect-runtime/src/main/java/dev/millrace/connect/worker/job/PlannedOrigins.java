package dev.millrace.connect.worker.job;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.job.JobOrigins;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writers upstream of a job. Deployments tell which topics a connector writes, and each job posts the topics that it reads as a note,
 * since only its code knows them. Any thread.
 */
public final class PlannedOrigins implements JobOrigins {
    private static final String INPUTS = "inputs";

    /**
     * A mirror or another job of the workers.
     *
     * @param topics those that its pipeline has planned; a prefix ends with {@code *}
     * @param notes returns its own notes
     * @param isAwaited tells whether it has yet to claim some of its topics, and is going to
     * @param isCatchingUp whether it has yet to reach the end of its input, and works on that
     * @param lacksTable tells whether a mirror finds no table for a topic
     */
    public record Writer(
            boolean isMirror,
            List<String> topics,
            Supplier<Map<String, Positions.Note>> notes,
            Predicate<Set<String>> isAwaited,
            BooleanSupplier isCatchingUp,
            Predicate<String> lacksTable) {
        boolean writesOneOf(Set<String> read) {
            return !ownAmong(read).isEmpty();
        }

        Set<String> ownAmong(Set<String> read) {
            return read.stream()
                    .filter(topic -> ClaimRules.covers(topics, topic))
                    .collect(Collectors.toSet());
        }
    }

    private final Positions positions;
    private final Set<String> inputs;
    private final Set<String> outputs;
    private final Supplier<List<Writer>> lookup;
    private volatile List<Writer> writers = List.of();
    private @Nullable Position caughtUp;

    /** Posts the job's inputs. */
    public PlannedOrigins(Positions positions, Set<String> inputs, Set<String> outputs, Supplier<List<Writer>> lookup) {
        this.positions = positions;
        this.inputs = inputs;
        this.outputs = outputs;
        this.lookup = lookup;
        positions.post(INPUTS, String.join(",", inputs));
    }

    @Override
    public Positions positions() {
        return positions;
    }

    @Override
    public boolean mayFollowMirror() {
        return writers().stream().anyMatch(writer -> writer.writesOneOf(inputs))
                || inputs.stream().anyMatch(topic -> positions.kindOf(topic) != Positions.Kind.PLAIN);
    }

    @Override
    public Optional<Set<String>> indirectTopics() {
        return Optional.ofNullable(search(inputs, outputs, writers()));
    }

    @Override
    public synchronized boolean isOutdated(Position position) {
        var mirrored = new HashSet<String>();
        position.sources().keySet().forEach(partition -> mirrored.add(partition.topic()));
        if (writers().stream().anyMatch(each -> each.writesOneOf(mirrored) && each.isCatchingUp.getAsBoolean())) {
            return true;
        }
        if (caughtUp == null || !positions.holds(caughtUp)) {
            positions.sync();
            caughtUp = positions.newest(mirrored);
        }
        Position due = caughtUp;
        return positions.heldBack(inputs).isEmpty()
                && position.sources().entrySet().stream().anyMatch(end -> end.getValue() < due.endOf(end.getKey()));
    }

    @Override
    public Set<String> lostInputs() {
        Set<String> lost = new TreeSet<>();
        writers.stream()
                .filter(Writer::isMirror)
                .forEach(mirror -> mirror.ownAmong(inputs).stream()
                        .filter(topic ->
                                mirror.lacksTable.test(topic) && positions.kindOf(topic) != Positions.Kind.PLAIN)
                        .forEach(lost::add));
        return lost;
    }

    /** There are none until the workers get their first mirror. */
    private List<Writer> writers() {
        if (writers.isEmpty()) {
            writers = lookup.get();
        }
        return writers;
    }

    /** Returns null while a claim is awaited. */
    static @Nullable Set<String> search(Set<String> inputs, Set<String> outputs, List<Writer> writers) {
        Set<String> found = new HashSet<>();
        boolean awaits = false;
        boolean mayHaveMirror = false;
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (Writer writer : writers) {
                Set<String> read = new HashSet<>(writer.ownAmong(inputs));
                read.addAll(writer.ownAmong(found));
                if (!read.isEmpty()) {
                    awaits |= writer.isAwaited().test(read);
                    Positions.Note note =
                            writer.isMirror() ? null : writer.notes().get().get(INPUTS);
                    mayHaveMirror |= note == null;
                    hasGrown |= note != null && found.addAll(ConnectorDefinition.list(note.text()));
                }
            }
        }
        // Jobs in a loop would wait for each other.
        return awaits && mayHaveMirror && Collections.disjoint(found, outputs) ? null : found;
    }
}
