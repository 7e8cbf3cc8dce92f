package dev.millrace.operations.cluster.topics;

import dev.millrace.operations.cluster.Catalog;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.Ranges;
import dev.millrace.operations.cluster.Sums;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;

/** Reads topics with their figures. A topic has a rate from its second reading on. Any thread. */
public final class Topics implements Catalog.Source<TopicSummary> {
    private final ClusterClient client;
    private final Supplier<LogSizes> sizes;
    private final LongSupplier clockMs;
    private final TopicRates rates = new TopicRates();

    /**
     * Creates a reader.
     *
     * @param sizes is called for each reading. Brokers report all their replicas at once, so it should keep its answer.
     */
    public Topics(ClusterClient client, Supplier<LogSizes> sizes, LongSupplier clockMs) {
        this.client = client;
        this.sizes = sizes;
        this.clockMs = clockMs;
    }

    @Override
    public Map<String, TopicSummary> list() {
        Map<String, TopicSummary> topics = new TreeMap<>();
        client.topicNames().forEach(name -> topics.put(name, TopicSummary.named(name)));
        return topics;
    }

    @Override
    public Map<String, TopicSummary> measure(List<TopicSummary> listed) {
        Map<String, TopicSummary> topics = new TreeMap<>();
        read(client.describe(listed.stream().map(TopicSummary::name).toList()))
                .forEach(details -> topics.put(details.topic().name(), details.topic()));
        return topics;
    }

    /** Returns a topic, and refuses the name of none. */
    public TopicDetails details(String name) {
        return read(List.of(client.describe(name))).get(0);
    }

    private List<TopicDetails> read(List<TopicDescription> topics) {
        long nowMs = clockMs.getAsLong();
        Ranges ranges = Ranges.read(client, topics);
        LogSizes known = sizes.get();
        List<TopicDetails> read = new ArrayList<>();
        for (TopicDescription topic : topics) {
            List<PartitionState> partitions = topic.partitions().stream()
                    .map(partition -> PartitionState.of(topic.name(), partition, ranges, known))
                    .toList();
            Long ends = Sums.of(partitions, PartitionState::end);
            Double rate = ends == null ? null : rates.update(topic.name(), topic.topicId(), ends, nowMs);
            read.add(new TopicDetails(TopicSummary.of(topic.name(), partitions, rate), partitions));
        }
        return read;
    }
}
