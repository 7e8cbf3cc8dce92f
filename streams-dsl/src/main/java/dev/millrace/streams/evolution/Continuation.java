package dev.millrace.streams.evolution;

import dev.millrace.streams.errors.TopologyException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how an application continues from its last start, and whether it may.
 *
 * @param roles those of this start, with their topics
 * @param changed whether they differ from the recorded ones
 * @param continued the topics of the last topology, and those that the user keeps
 * @param hasRecords asks the brokers about a topic
 */
public record Continuation(
        StateOutline outline,
        List<TopicRole> roles,
        boolean changed,
        Set<String> continued,
        Predicate<String> hasRecords) {

    /**
     * Pairs the internal topics of a topology with those of the last one.
     *
     * @param recorded the roles of the last start; null without a record
     * @param existing the topics on the brokers
     * @throws TopologyException if {@value StateOutline#KEEP_SETTING} is wrong, or the last start had another query
     */
    public static Continuation of(
            StateOutline outline,
            @Nullable List<TopicRole> recorded,
            Set<String> existing,
            Predicate<String> hasRecords) {
        if (recorded != null && !outline.hasQueryOf(recorded)) {
            throw new TopologyException("The query of '" + outline.applicationId()
                    + "', its functions or the columns that it reads have changed, so its state and results don't fit: add --recompute"
                    + " to apply or rollback; for a run, use millrace recompute or --fresh");
        }
        List<TopicRole> before = recorded != null ? recorded : TopologyChange.guessBefore(outline.roles(), existing);
        Map<String, String> kept = kept(outline, existing);
        Predicate<String> filled = topic -> existing.contains(topic) && hasRecords.test(topic);
        List<TopicRole> roles = new TopologyChange(before, outline.roles(), kept).resolve(filled);
        Set<String> continued = topics(before);
        continued.addAll(kept.values());
        return new Continuation(
                outline, roles, !roles.equals(recorded == null ? List.of() : recorded), continued, filled);
    }

    private static Map<String, String> kept(StateOutline outline, Set<String> existing) {
        Set<String> now = topics(outline.roles());
        var pairs = new HashMap<String, String>();
        for (String pair : outline.keep()) {
            String[] names = pair.split(":");
            if (names.length != 2
                    || !now.contains(names[0])
                    || !existing.contains(names[1])
                    || pairs.containsValue(names[1])) {
                throw new TopologyException(StateOutline.KEEP_SETTING + " has '" + pair
                        + "': write NEW:OLD, where OLD exists and is named once, and NEW is one of " + now);
            }
            pairs.put(names[0], names[1]);
        }
        return pairs;
    }

    /** Returns the topics that have another name on the broker than in the topology. */
    public Map<String, String> renamed() {
        return roles.stream()
                .filter(role -> !role.name().equals(role.topic()))
                .collect(Collectors.toMap(TopicRole::name, TopicRole::topic));
    }

    /** Returns the topics of the last topology that this one does not use, sorted. */
    public Set<String> leftBehind() {
        var left = new TreeSet<>(continued);
        left.removeAll(topics(roles));
        return left;
    }

    /** Returns the topics that are left behind and that the user has not discarded. */
    public List<String> leftWithoutConsent() {
        return leftBehind().stream()
                .filter(topic -> !outline.discard().contains(topic))
                .toList();
    }

    /** Returns whether a role has an earlier topic. A named store also finds the records of one that was discarded before. */
    public boolean continues(TopicRole role) {
        return continued.contains(role.topic()) || hasRecords.test(role.topic());
    }

    /** @throws TopologyException if state or unprocessed records would be left behind without the user's consent, or an aggregate would be wrong */
    public void check() {
        List<String> lost = leftWithoutConsent().stream().filter(hasRecords).toList();
        if (!lost.isEmpty()) {
            List<String> fresh = roles.stream()
                    .filter(role -> !continued.contains(role.topic()))
                    .map(TopicRole::name)
                    .toList();
            throw new TopologyException("The changed topology of '" + outline.applicationId()
                    + "' would leave state or unprocessed records behind. To agree, set "
                    + StateOutline.DISCARD_SETTING + "=" + String.join(",", lost)
                    + (fresh.isEmpty()
                            ? ""
                            : " ; to go on with such a topic, set " + StateOutline.KEEP_SETTING
                                    + "=NEW:OLD, where NEW is one of " + fresh));
        }
        Map<String, String> renamed = renamed();
        outline.aggregates().forEach(aggregate -> aggregate.check(renamed, continued, hasRecords));
    }

    private static Set<String> topics(List<TopicRole> roles) {
        return roles.stream().map(TopicRole::topic).collect(Collectors.toCollection(TreeSet::new));
    }
}
