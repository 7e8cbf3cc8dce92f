package dev.millrace.connect.position;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.position.PositionRecord.Lineage;
import dev.millrace.connect.position.WriterHistory.State;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Chooses the positions to which one task reads. {@link Positions} describes the answers. One thread at a time. */
public final class PositionChoice {
    /** Jobs meet only at multiples of this number. Stopping at each even number would add steps, and delay the results. */
    private static final long ROUNDNESS_MIN = 16;

    /** The state of a writer that a sink was last given. */
    private record Given(long generation, long number, State state) {}

    private final PositionImage image;
    private final String reader;
    private final Map<WriterHistory, Given> given = new HashMap<>();

    public PositionChoice(PositionImage image, String reader) {
        this.image = image;
        this.reader = reader;
    }

    public Positions.Kind kindOf(String topic) {
        WriterHistory writer = writerOf(topic);
        if (writer == null) {
            return Positions.Kind.PLAIN;
        }
        return writer.isMirror() && writer.states.isEmpty() ? Positions.Kind.LOADING : Positions.Kind.STEPPED;
    }

    /** A job that reads its own output must not wait for itself. */
    private @Nullable WriterHistory writerOf(String topic) {
        WriterHistory writer = image.writerOf(topic);
        return writer == null || writer.name.equals(reader) ? null : writer;
    }

    private Map<WriterHistory, List<String>> byWriter(Set<String> topics) {
        Map<WriterHistory, List<String>> found = new LinkedHashMap<>();
        for (String topic : topics) {
            WriterHistory writer = writerOf(topic);
            if (writer != null) {
                found.computeIfAbsent(writer, absent -> new ArrayList<>()).add(topic);
            }
        }
        return found;
    }

    public Map<TopicPartition, Long> loaded(Set<String> topics) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        byWriter(topics)
                .forEach((writer, own) -> own.forEach(topic -> TopicEnds.addTo(ends, topic, writer.loaded.of(topic))));
        return ends;
    }

    public Map<TopicPartition, Long> announced(Set<String> topics) {
        return position(0, byWriter(topics), writer -> writer.at(Long.MAX_VALUE))
                .ends();
    }

    /** Takes the roundest number with new records. Jobs that skip different positions thus all stop at the round ones. */
    public @Nullable Position nextStep(Set<String> topics, @Nullable Position last) {
        Map<WriterHistory, List<String>> inputs = byWriter(topics);
        Position best = null;
        long bestRoundness = -1;
        long until = image.lastOffset();
        while (until >= (last == null ? 0 : last.number()) && (last != null || best == null)) {
            long number = lastChange(inputs.keySet(), until);
            long roundness = WriterHistory.roundness(number, until) / ROUNDNESS_MIN;
            if (number >= 0
                    && roundness > bestRoundness
                    && image.agree(inputs.keySet(), number, until)
                    && areFilled(inputs, number)) {
                Position candidate = position(number, inputs, writer -> writer.at(number));
                if (last != null && !isAhead(candidate, last)) {
                    break;
                }
                best = candidate;
                bestRoundness = roundness;
            }
            until = number - 1;
        }
        return best;
    }

    /** A table that is added to a mirror is part of no position before it is loaded. A job would take it for empty. */
    private static boolean areFilled(Map<WriterHistory, List<String>> inputs, long number) {
        return inputs.entrySet().stream()
                .allMatch(own -> own.getValue().stream()
                        .allMatch(requireNonNull(own.getKey().at(number)).ends()::has));
    }

    /** A position also counts without new records if the mirrors upstream have moved, since sinks wait for its announcement. */
    private static boolean isAhead(Position next, Position last) {
        boolean differs = !next.ends().equals(last.ends()) || !next.sources().equals(last.sources());
        return differs && next.ends().entrySet().stream().allMatch(end -> end.getValue() >= last.endOf(end.getKey()));
    }

    /** Returns the greatest number up to a limit at which one of the writers has a state, or -1. */
    private static long lastChange(Collection<WriterHistory> writers, long limit) {
        long last = -1;
        for (WriterHistory writer : writers) {
            last = Math.max(last, Objects.requireNonNullElse(writer.states.floorKey(limit), -1L));
        }
        return last;
    }

    public Position newest(Set<String> topics) {
        Map<WriterHistory, List<String>> inputs = byWriter(topics);
        given.entrySet()
                .removeIf(each -> !inputs.containsKey(each.getKey())
                        || each.getKey().generation != each.getValue().generation());
        families(inputs.keySet()).forEach(this::advance);
        return position(
                image.lastOffset(),
                inputs,
                writer -> given.containsKey(writer) ? given.get(writer).state() : null);
    }

    /** Groups the writers that share a mirror. A writer that depends on a halted job or lacks a position gets a group of its own. */
    private Collection<Set<WriterHistory>> families(Set<WriterHistory> writers) {
        List<Set<WriterHistory>> families = new ArrayList<>();
        List<Set<WriterHistory>> stuck = new ArrayList<>();
        for (WriterHistory writer : writers) {
            Set<WriterHistory> family = image.withUpstream(writer);
            if (family.stream().anyMatch(each -> each.states.isEmpty() || image.isHaltedJob(each))) {
                stuck.add(Set.of(writer));
            } else {
                List<Set<WriterHistory>> related = families.stream()
                        .filter(other -> !Collections.disjoint(other, family))
                        .toList();
                related.forEach(family::addAll);
                families.removeAll(related);
                families.add(family);
            }
        }
        families.forEach(family -> family.retainAll(writers));
        families.addAll(stuck);
        return families;
    }

    /** Moves a family to the newest number at which it agrees, unless one of its members has passed that. */
    private void advance(Set<WriterHistory> family) {
        long reached = family.stream()
                .mapToLong(writer -> reachedWith(writer, family))
                .max()
                .orElse(0);
        for (long until = image.lastOffset(); until >= reached; ) {
            long number = lastChange(family, until);
            if (image.agree(family, number, until)) {
                family.forEach(writer ->
                        given.put(writer, new Given(writer.generation, number, requireNonNull(writer.at(number)))));
                return;
            }
            until = number - 1;
        }
    }

    /**
     * Returns the family's lowest allowed number, as far as one writer decides it. If this task has taken nothing of that writer, an earlier
     * task may still have written the other tables up to the writer's first announcement.
     */
    private long reachedWith(WriterHistory writer, Set<WriterHistory> family) {
        Given last = given.get(writer);
        return last == null ? Math.max(0, lastChange(family, writer.joinedAt)) : last.number();
    }

    private static Position position(
            long number, Map<WriterHistory, List<String>> inputs, Function<WriterHistory, @Nullable State> states) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        Map<TopicPartition, Long> sources = new HashMap<>();
        inputs.forEach((writer, topics) -> {
            State state = states.apply(writer);
            if (state == null) {
                return;
            }
            topics.forEach(topic -> TopicEnds.addTo(ends, topic, state.ends().of(topic)));
            Lineage input = state.input();
            if (input == null) {
                topics.forEach(
                        topic -> TopicEnds.addTo(sources, topic, state.ends().of(topic)));
            } else {
                input.sources().forEach((topic, ofTopic) -> TopicEnds.addTo(sources, topic, ofTopic));
            }
        });
        return new Position(number, ends, sources);
    }

    public Set<String> sharingSource(Set<String> topics, Set<String> others) {
        Set<WriterHistory> upstream = new HashSet<>();
        byWriter(others).keySet().forEach(writer -> upstream.addAll(image.withUpstream(writer)));
        return byWriter(topics).entrySet().stream()
                .filter(own -> !Collections.disjoint(image.withUpstream(own.getKey()), upstream))
                .flatMap(own -> own.getValue().stream())
                .collect(Collectors.toSet());
    }

    public Map<String, Set<String>> heldBack(Set<String> topics) {
        Map<String, Set<String>> held = new TreeMap<>();
        byWriter(topics).forEach((writer, own) -> {
            for (WriterHistory upstream : image.withUpstream(writer)) {
                if (image.isHaltedJob(upstream)) {
                    held.computeIfAbsent(upstream.name, absent -> new TreeSet<>())
                            .addAll(own);
                }
            }
        });
        return held;
    }

    /** A position holds while each of its ends lies between those of its writer's first and last known states. */
    public boolean holds(Position position) {
        for (Map.Entry<TopicPartition, Long> end : position.ends().entrySet()) {
            WriterHistory writer = writerOf(end.getKey().topic());
            if (writer == null
                    || writer.at(position.number()) == null
                    || end.getValue() < writer.oldest.of(end.getKey())
                    || end.getValue() > writer.announced.of(end.getKey())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the form in which a job announces its input. */
    public Lineage lineageOf(Position input) {
        Map<String, List<Long>> sources = new HashMap<>();
        TopicEnds.advance(sources, input.sources());
        Set<String> topics =
                input.ends().keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return new Lineage(
                input.number(),
                sources,
                byWriter(topics).keySet().stream().map(writer -> writer.name).collect(Collectors.toSet()));
    }
}
