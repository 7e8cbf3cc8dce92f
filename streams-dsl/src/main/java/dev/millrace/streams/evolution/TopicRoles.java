package dev.millrace.streams.evolution;

import dev.millrace.streams.plan.OperatorNode;
import dev.millrace.streams.plan.TopicLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the roles of a topology's internal topics from its operators. */
public final class TopicRoles {

    private final List<OperatorNode> operators;
    private final Set<String> repartitions;
    private final IdentityHashMap<OperatorNode, List<OperatorNode>> upstream = new IdentityHashMap<>();
    private final IdentityHashMap<OperatorNode, List<OperatorNode>> downstream = new IdentityHashMap<>();

    /** The operators that read a topic or keep their state in it. */
    private final Map<String, List<OperatorNode>> users = new HashMap<>();

    private TopicRoles(TopicLayout layout) {
        operators = layout.operators();
        repartitions = layout.repartitionTopics();
        Map<String, OperatorNode> byName = new HashMap<>();
        Map<String, List<OperatorNode>> writers = new HashMap<>();
        for (OperatorNode operator : operators) {
            byName.put(operator.name(), operator);
            operator.writes().forEach(topic -> add(writers, topic, operator));
        }
        for (OperatorNode to : operators) {
            to.parents().stream().map(byName::get).filter(Objects::nonNull).forEach(from -> link(from, to));
            to.reads().forEach(topic -> writers.getOrDefault(topic, List.of()).forEach(from -> link(from, to)));
            to.reads().forEach(topic -> add(users, topic, to));
            to.changelogs().keySet().forEach(topic -> add(users, topic, to));
        }
    }

    private void link(OperatorNode from, OperatorNode to) {
        add(downstream, from, to);
        add(upstream, to, from);
    }

    private static <K> void add(Map<K, List<OperatorNode>> lists, K key, OperatorNode operator) {
        lists.computeIfAbsent(key, _ -> new ArrayList<>()).add(operator);
    }

    public static List<TopicRole> of(TopicLayout layout) {
        var roles = new TopicRoles(layout);
        var forms = new TreeMap<String, String>();
        roles.repartitions.forEach(topic -> forms.put(topic, ""));
        roles.operators.forEach(operator -> forms.putAll(operator.changelogs()));
        return forms.entrySet().stream()
                .map(topic -> roles.role(topic.getKey(), topic.getValue()))
                .toList();
    }

    private TopicRole role(String name, String form) {
        List<OperatorNode> own = users.getOrDefault(name, List.of());
        Set<OperatorNode> before = reachable(own, upstream);
        var feeds = new TreeSet<String>();
        for (OperatorNode operator : before) {
            operator.reads().forEach(topic -> feeds.add(repartitions.contains(topic) ? "(repartition)" : topic));
        }
        var outputs = new TreeSet<String>();
        reachable(own, downstream).forEach(operator -> outputs.addAll(operator.writes()));
        outputs.removeAll(repartitions);
        long stores = before.stream()
                .flatMap(operator -> operator.changelogs().keySet().stream())
                .distinct()
                .count();
        String origin =
                TopicRole.withoutNumbers(name) + " " + form + " from " + feeds + " through " + stores + " stores";
        return new TopicRole(name, name, origin.replaceAll("\\s+", " "), outputs);
    }

    private static Set<OperatorNode> reachable(List<OperatorNode> from, Map<OperatorNode, List<OperatorNode>> edges) {
        Set<OperatorNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.addAll(from);
        var open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            edges.getOrDefault(open.remove(), List.of()).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return seen;
    }
}
