package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;

/** Builds the topology of a user's {@link KafkaJob}, notes its topics, and adds the run's client settings to its config. */
final class ObservedKafkaJob implements KafkaJob {

    private final KafkaJob job;
    private final BrokerAccess brokers;
    private final Set<String> inputs = new HashSet<>();
    private final List<Pattern> patterns = new ArrayList<>();
    private final Set<String> outputs = new HashSet<>();
    private final Set<String> tables = new HashSet<>();
    private final Set<String> global = new HashSet<>();

    ObservedKafkaJob(KafkaJob job, BrokerAccess brokers) {
        this.brokers = brokers;
        this.job = job;
    }

    @Override
    public Topology build(JobContext context, Properties config) {
        Topology topology = job.build(context, config);
        config.putAll(JobClients.settings(brokers, config)); // After the job, which may have changed the address.
        JobRegistry.addTo(config, context);
        TopologyDescription description = topology.describe();
        description.subtopologies().forEach(sub -> sub.nodes().forEach(node -> note(node, sub)));
        inputs.removeAll(outputs); // Repartition topics, which have other names on the brokers.
        tables.retainAll(inputs);
        description.globalStores().forEach(store -> global.addAll(store.source().topicSet()));
        inputs.addAll(global);
        tables.addAll(global);
        return topology;
    }

    private void note(TopologyDescription.Node node, TopologyDescription.Subtopology sub) {
        if (node instanceof TopologyDescription.Source source) {
            if (source.topicPattern() == null) {
                inputs.addAll(source.topicSet());
                if (source.successors().stream().anyMatch(next -> isTableOf(source, next) && sharesStore(next, sub))) {
                    tables.addAll(source.topicSet());
                }
            } else {
                patterns.add(source.topicPattern());
            }
        } else if (node instanceof TopologyDescription.Sink sink && sink.topic() != null) {
            outputs.add(sink.topic());
        }
    }

    /** A description shows the kind of a node only by its name: a generated one, or that of a named table's source. */
    private static boolean isTableOf(TopologyDescription.Source source, TopologyDescription.Node next) {
        return next.name().startsWith("KTABLE-SOURCE-")
                || next.name().startsWith("KSTREAM-TOTABLE-")
                || source.name().equals(next.name() + "-source");
    }

    /** Returns whether a node has a store that another one uses too, as a table and its join do. */
    private static boolean sharesStore(TopologyDescription.Node node, TopologyDescription.Subtopology sub) {
        return node instanceof TopologyDescription.Processor table
                && sub.nodes().stream()
                        .anyMatch(other -> other instanceof TopologyDescription.Processor reader
                                && !reader.name().equals(table.name())
                                && !Collections.disjoint(reader.stores(), table.stores()));
    }

    /** Returns the topics of the built topology. */
    JobTopics topics() {
        return new JobTopics(inputs, patterns, outputs, tables, global, false);
    }
}
