package dev.millrace.pipeline.job;

import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsConfig;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.evolution.StateOutline;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kafka.MillraceStreams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;

/** Creates the applications of {@link KafkaJob}s. A class of its own, so that other jobs load nothing of Kafka Streams. */
final class KafkaJobs {

    /** A run ends when its input is committed. With Kafka's default for at-least-once, each stage would add 30 seconds. */
    private static final long COMMIT_INTERVAL_MS = 100;

    private KafkaJobs() {}

    static BuiltJob build(KafkaJob instance, JobConfig job, JobEnvironment environment) {
        var config = new Properties();
        config.put(Settings.INPUT_TOPICS_WAIT_MS, -1); // A job starts before the sources that create its input.
        config.putAll(environment.config(job));
        JobContext context = environment.context(job);
        Topology topology = instance.build(context, config);
        if (!JobInspection.isTransactional(config)) {
            config.putIfAbsent(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, COMMIT_INTERVAL_MS);
        }
        environment.complete(config, context, "");
        TopologyDescription description = topology.describe();

        var streams = new MillraceStreams(topology, config);
        StreamsApplication application = streams.application();
        return new BuiltJob(
                application,
                config,
                streams::close,
                new JobInspection(
                        topics(description, application.stateOutline()),
                        false,
                        false,
                        JobInspection.isTransactional(config),
                        application.stateOutline(),
                        JobRecords.UNKNOWN),
                false,
                () -> 0,
                layout -> KafkaJobTopology.of(description, layout));
    }

    private static JobTopics topics(TopologyDescription description, StateOutline state) {
        Set<String> inputs = new HashSet<>();
        List<Pattern> patterns = new ArrayList<>();
        Set<String> outputs = new HashSet<>();
        Set<String> tables = new HashSet<>();
        Set<String> readAsTables = new HashSet<>();
        for (TopologyDescription.Subtopology sub : description.subtopologies()) {
            for (TopologyDescription.Node node : sub.nodes()) {
                if (node instanceof TopologyDescription.Source source && source.topicPattern() != null) {
                    patterns.add(source.topicPattern());
                } else if (node instanceof TopologyDescription.Source source) {
                    inputs.addAll(source.topicSet());
                    if (source.successors().stream().allMatch(next -> isTableOf(source, next))) {
                        readAsTables.addAll(source.topicSet());
                    }
                    if (source.successors().stream()
                            .anyMatch(next -> isTableOf(source, next) && sharesStore(next, sub))) {
                        tables.addAll(source.topicSet());
                    }
                } else if (node instanceof TopologyDescription.Sink sink && sink.topic() != null) {
                    outputs.add(sink.topic());
                }
            }
        }
        inputs.removeAll(outputs);
        // Repartition topics have other names on the brokers.
        outputs.removeIf(topic ->
                state.roles().stream().anyMatch(role -> role.name().equals(state.applicationId() + "-" + topic)));
        tables.retainAll(inputs);
        readAsTables.retainAll(inputs);
        Set<String> global = new HashSet<>();
        description.globalStores().forEach(store -> global.addAll(store.source().topicSet()));
        inputs.addAll(global);
        tables.addAll(global);
        return new JobTopics(inputs, patterns, outputs, tables, global, false, Map.of(), readAsTables, true);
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
}
