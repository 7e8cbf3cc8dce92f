package dev.millrace.streams.plan;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ways of records between the topics that an application reads, by their names on the broker. Sub-topologies may form loops, as in a
 * foreign-key join, but their topics do not. A topic of the program that feeds itself counts as input from outside, and
 * {@linkplain Side#DEFERRED deferred work} counts as part of the record that has caused it.
 *
 * @param feeds has each topic after those upstream of it
 * @param holders the operators that hold results back
 */
public record TopicFlow(Map<String, Feed> feeds, Set<Holder> holders) {

    public static final TopicFlow NONE = new TopicFlow(Map.of(), Set.of());

    /** An operator that holds results back, and the topics that its records come from. */
    public record Holder(String name, Set<String> topics) {}

    /** The topics whose records reach an operator or another topic within one task, and the holders on their way. */
    public record Feed(Set<String> topics, Set<Holder> holders) {

        static final Feed NONE = new Feed(Set.of(), Set.of());

        Feed with(Feed other) {
            return new Feed(union(topics, other.topics), union(holders, other.holders));
        }
    }

    static TopicFlow of(InternalTopics topics) {
        var direct = new LinkedHashMap<String, Feed>();
        var holders = new HashSet<Holder>();
        List<SubTopology> subs = topics.plan().subTopologies();
        subs.forEach(sub -> sub.sourceTopics().forEach(topic -> direct.put(topics.physical(topic), Feed.NONE)));
        for (SubTopology sub : subs) {
            feedsOf(sub, topics).forEach((node, feed) -> {
                holders.addAll(feed.holders());
                if (node.step() instanceof Step.Sink sink && !writesDeferredWork(node)) {
                    direct.computeIfPresent(topics.physical(sink.topic()), (topic, known) -> known.with(feed));
                }
            });
        }
        var withLoops = new TopicFlow(Map.copyOf(direct), holders);
        topics.externalInputs().stream()
                .filter(topic -> withLoops.upstreamOf(Set.of(topic)).contains(topic))
                .forEach(topic -> direct.put(topic, Feed.NONE));
        var acyclic = new TopicFlow(direct, holders);
        var ordered = new LinkedHashMap<String, Feed>();
        direct.keySet().stream()
                .sorted(Comparator.comparingInt(
                        topic -> acyclic.upstreamOf(Set.of(topic)).size()))
                .forEach(topic -> ordered.put(topic, direct.get(topic)));
        return new TopicFlow(Collections.unmodifiableMap(ordered), Set.copyOf(holders));
    }

    static boolean writesDeferredWork(PlanNode sink) {
        return sink.parents().get(0).step() instanceof Step.SideStream stream && stream.side() == Side.DEFERRED;
    }

    /** Returns the feed of each node's results. */
    public static Map<PlanNode, Feed> feedsOf(SubTopology sub, InternalTopics topics) {
        var feeds = new HashMap<PlanNode, Feed>();
        for (PlanNode node : sub.nodes()) {
            Feed feed = node.step() instanceof Step.Source source
                    ? new Feed(source.topics().stream().map(topics::physical).collect(Collectors.toSet()), Set.of())
                    : node.parents().stream().map(feeds::get).reduce(Feed.NONE, Feed::with);
            if (node.step().holdsResults()) {
                feed = feed.with(new Feed(Set.of(), Set.of(new Holder(node.name(), feed.topics()))));
            }
            feeds.put(node, feed);
        }
        return feeds;
    }

    /** Returns the topics whose records can reach one of the given topics. */
    Set<String> upstreamOf(Set<String> topics) {
        var found = new HashSet<String>();
        var pending = new ArrayDeque<>(topics);
        while (!pending.isEmpty()) {
            feeds.getOrDefault(pending.remove(), Feed.NONE).topics().stream()
                    .filter(found::add)
                    .forEach(pending::add);
        }
        return found;
    }

    /** Returns whether the results of an operator that holds them back go to a topic of this flow. */
    public boolean isFedBy(String holder) {
        return feeds.values().stream()
                .flatMap(feed -> feed.holders().stream())
                .anyMatch(each -> each.name().equals(holder));
    }

    /** Returns the flow between some of the topics, as if no operator held results back. */
    TopicFlow within(Set<String> topics) {
        var kept = new LinkedHashMap<String, Feed>();
        feeds.forEach((topic, feed) -> {
            if (topics.contains(topic)) {
                kept.put(
                        topic,
                        new Feed(
                                feed.topics().stream().filter(topics::contains).collect(Collectors.toSet()), Set.of()));
            }
        });
        return new TopicFlow(Collections.unmodifiableMap(kept), Set.of());
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        var all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }
}
