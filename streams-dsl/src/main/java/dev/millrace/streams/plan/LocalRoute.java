package dev.millrace.streams.plan;

import dev.millrace.streams.plan.time.InputRule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A repartition topic that records may bypass while one thread runs all tasks. Topics have their names on the broker.
 *
 * <p>Its records pass no state on their way from the writer's input, so a crash repeats all that were sent. Its reader can always take a record,
 * and need not merge it by time with those of another topic.
 *
 * @param writers the ids of the sub-topologies that write the topic
 * @param tables the reader's other topics, whose rows go first; each has a route too
 * @param tableInputs the topics that those rows come from
 */
public record LocalRoute(String topic, Set<Integer> writers, Set<String> tables, Set<String> tableInputs) {

    /** Returns the routes of a topology, those of tables first. */
    public static List<LocalRoute> of(InternalTopics topics, boolean exactlyOnce) {
        var finder = new Finder(topics, topics.inputPlan(), exactlyOnce, new ArrayList<>());
        finder.addRoutes(true);
        finder.addRoutes(false);
        return List.copyOf(finder.routes);
    }

    private record Finder(InternalTopics topics, InputPlan inputs, boolean exactlyOnce, List<LocalRoute> routes) {

        void addRoutes(boolean ofTables) {
            for (SubTopology reader : topics.plan().subTopologies()) {
                for (String topic : reader.sourceTopics()) {
                    RepartitionTopic declared =
                            topics.plan().repartitionTopics().get(topic);
                    if (declared != null
                            && !declared.explicit()
                            && declared.readFirst() == ofTables
                            && takesRecordsAtOnce(reader)) {
                        addRoute(declared, reader);
                    }
                }
            }
        }

        private void addRoute(RepartitionTopic declared, SubTopology reader) {
            String topic = topics.physical(declared.name());
            List<SubTopology> writers = topics.plan().subTopologies().stream()
                    .filter(sub -> sub.sinkTopics().contains(declared.name()))
                    .toList();
            Set<String> others = onBroker(reader.sourceTopics());
            others.removeIf(other -> declared.readFirst() || other.equals(topic));
            boolean fromOutside = writers.stream()
                            .allMatch(writer -> isStateless(writer) && (declared.readFirst() || !feedsTable(writer)))
                    && others.stream().allMatch(this::isRouteOfTable);
            // Such a reader waits for no table, so its writers may load tables and read other routes.
            boolean isOnlyInput = !declared.readFirst() && others.isEmpty();
            if (fromOutside || (isOnlyInput && writers.stream().allMatch(writer -> sendsAtOnce(writer, declared)))) {
                routes.add(new LocalRoute(
                        topic,
                        writers.stream().map(SubTopology::id).collect(Collectors.toSet()),
                        others,
                        inputs.flow().upstreamOf(others)));
            }
        }

        private boolean isStateless(SubTopology writer) {
            return topics.externalInputs().containsAll(writer.sourceTopics())
                    && writer.nodes().stream().allMatch(node -> keepsNothing(node.step()));
        }

        /** Returns whether no step between a writer's input and the topic keeps records. The steps may look rows up in tables. */
        private static boolean sendsAtOnce(SubTopology writer, RepartitionTopic topic) {
            var open = new ArrayDeque<>(writer.nodes());
            open.removeIf(node ->
                    !(node.step() instanceof Step.Sink sink && sink.topic().equals(topic.name())));
            var way = new HashSet<>(open);
            while (!open.isEmpty()) {
                open.remove().parents().stream().filter(way::add).forEach(open::add);
            }
            return way.stream().allMatch(node -> keepsNothing(node.step()));
        }

        private static boolean keepsNothing(Step step) {
            return step.stores().isEmpty()
                    && !(step instanceof StreamStep.MapAsync
                            || step instanceof StreamStep.RunProcessor
                            || step instanceof RelationStep.PartialAggregate);
        }

        /** A writer that loads tables must not wait for them. */
        private boolean feedsTable(SubTopology writer) {
            return onBroker(writer.sinkTopics()).stream().anyMatch(this::isTable)
                    || !Collections.disjoint(
                            writer.sourceTopics(), inputs.tables().feeds().keySet());
        }

        /**
         * A store without a changelog, and a ranking with at-least-once, learn from the topic's offsets what a crash has undone. After a crash,
         * their writers may run on another thread.
         */
        private boolean takesRecordsAtOnce(SubTopology reader) {
            return !has(reader, StreamStep.MapAsync.class)
                    && reader.stores().stream().allMatch(StoreSpec::logged)
                    && (exactlyOnce || !has(reader, RankStep.Select.class));
        }

        private boolean isRouteOfTable(String topic) {
            return isTable(topic) && routes.stream().anyMatch(route -> route.topic.equals(topic));
        }

        private boolean isTable(String topic) {
            return inputs.ruleOf(topic).precedence() == InputRule.Precedence.FIRST;
        }

        private Set<String> onBroker(Set<String> names) {
            return names.stream().map(topics::physical).collect(Collectors.toCollection(HashSet::new));
        }

        private static boolean has(SubTopology sub, Class<? extends Step> step) {
            return sub.nodes().stream().anyMatch(node -> step.isInstance(node.step()));
        }
    }
}
