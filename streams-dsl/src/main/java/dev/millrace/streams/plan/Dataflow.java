package dev.millrace.streams.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells which sub-topologies send records to which others, through repartition topics or the program's own topics. There may be loops: a
 * foreign-key join sends a request and reads the response.
 */
public final class Dataflow {

    private final List<SubTopology> subs;
    private final List<Set<Integer>> upstream = new ArrayList<>();

    public Dataflow(TopologyPlan plan) {
        subs = plan.subTopologies();
        subs.forEach(sub -> upstream.add(upstreamOf(sub.sourceTopics())));
    }

    /** Returns the ids of the sub-topologies whose records can reach the given one. A member of a loop is upstream of itself. */
    public Set<Integer> upstreamOf(int subTopology) {
        return upstream.get(subTopology);
    }

    /** Returns the ids of the sub-topologies whose records can reach one of the topics. */
    public Set<Integer> upstreamOf(Set<String> topics) {
        var found = new TreeSet<Integer>();
        var pending = new ArrayDeque<>(List.of(topics));
        while (!pending.isEmpty()) {
            Set<String> read = pending.remove();
            for (SubTopology sub : subs) {
                if (!Collections.disjoint(sub.sinkTopics(), read) && found.add(sub.id())) {
                    pending.add(sub.sourceTopics());
                }
            }
        }
        return Collections.unmodifiableSet(found);
    }

    /** Returns the sub-topologies, each after those upstream of it. The members of a loop keep the order of the program. */
    public List<SubTopology> upstreamFirst() {
        return subs.stream()
                .sorted(Comparator.comparingInt(this::othersUpstream))
                .toList();
    }

    private int othersUpstream(SubTopology sub) {
        Set<Integer> above = upstreamOf(sub.id());
        return above.size() - (above.contains(sub.id()) ? 1 : 0);
    }
}
