package dev.millrace.streams.plan;

import dev.millrace.streams.plan.time.InputRule;
import dev.millrace.streams.plan.time.TimePolicy;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The order in which an application reads its topics, by their names on the broker.
 *
 * <p>A table that is read as classes passes through a repartition topic, where the order by event time is lost. So its rows go first. After a
 * start, the tasks that such rows reach read no other topic until the tables are loaded.
 *
 * @param tables the part of the flow that has to catch up for the tables to be loaded; empty if no topic waits for it
 */
public record InputPlan(TopicFlow flow, TopicFlow tables, Map<String, InputRule> rules, TimePolicy time) {

    /** For a front end that reads by event time alone. */
    public static final InputPlan NONE = new InputPlan(TopicFlow.NONE, TopicFlow.NONE, Map.of(), TimePolicy.BY_RECORDS);

    static InputPlan of(InternalTopics topics) {
        TopologyPlan plan = topics.plan();
        TopicFlow flow = TopicFlow.of(topics);
        Set<String> first = plan.repartitionTopics().values().stream()
                .filter(RepartitionTopic::readFirst)
                .map(topic -> topics.physical(topic.name()))
                .collect(Collectors.toSet());
        var reached = new HashSet<>(first);
        var loading = new HashSet<String>();
        flow.feeds().forEach((topic, feed) -> {
            if (first.contains(topic)) {
                loading.addAll(feed.topics());
            } else if (!Collections.disjoint(feed.topics(), reached)) {
                reached.add(topic);
            }
        });
        loading.addAll(reached);

        var rules = new HashMap<String, InputRule>();
        for (SubTopology sub : plan.subTopologies()) {
            boolean hasRows = sub.sourceTopics().stream().map(topics::physical).anyMatch(reached::contains);
            Set<String> tables = tableTopics(sub);
            for (String topic : sub.sourceTopics()) {
                String name = topics.physical(topic);
                InputRule.Precedence precedence = first.contains(name)
                        ? InputRule.Precedence.FIRST
                        : tables.contains(topic) ? InputRule.Precedence.ON_TIES : InputRule.Precedence.NONE;
                rules.put(
                        name,
                        new InputRule(
                                precedence,
                                hasRows && !loading.contains(name),
                                plan.time().jumpMsMax()));
            }
        }
        boolean waits = rules.values().stream().anyMatch(InputRule::waitsForTables);
        return new InputPlan(flow, waits ? flow.within(loading) : TopicFlow.NONE, Map.copyOf(rules), plan.time());
    }

    /** Returns the topics whose records go straight into a table. */
    private static Set<String> tableTopics(SubTopology sub) {
        var topics = new HashSet<String>();
        for (PlanNode node : sub.nodes()) {
            if (node.step() instanceof TableStep.ToTable
                    && node.parents().get(0).step() instanceof Step.Source source) {
                topics.addAll(source.topics());
            }
        }
        return topics;
    }

    public InputRule ruleOf(String topic) {
        return rules.getOrDefault(topic, InputRule.BY_TIME);
    }

    public boolean loadsTables() {
        return !tables.feeds().isEmpty();
    }
}
