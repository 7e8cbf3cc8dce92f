package dev.millrace.server.run;

import dev.millrace.server.access.BrokerAccess;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import java.util.ArrayList;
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

    ObservedKafkaJob(KafkaJob job, BrokerAccess brokers) {
        this.brokers = brokers;
        this.job = job;
    }

    @Override
    public Topology build(JobContext context, Properties config) {
        Topology topology = job.build(context, config);
        config.putAll(JobClients.settings(brokers, config)); // After the job, which may have changed the address.
        JobRegistry.addTo(config, context);
        topology.describe().subtopologies().forEach(sub -> sub.nodes().forEach(this::note));
        inputs.removeAll(outputs); // Repartition topics, which have other names on the brokers.
        return topology;
    }

    private void note(TopologyDescription.Node node) {
        if (node instanceof TopologyDescription.Source source) {
            if (source.topicPattern() == null) {
                inputs.addAll(source.topicSet());
            } else {
                patterns.add(source.topicPattern());
            }
        } else if (node instanceof TopologyDescription.Sink sink && sink.topic() != null) {
            outputs.add(sink.topic());
        }
    }

    /** Returns the topics of the built topology. */
    JobTopics topics() {
        return new JobTopics(inputs, patterns, outputs);
    }
}
