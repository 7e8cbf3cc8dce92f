package dev.millrace.pipeline.expiry;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The topics of a copy on its broker. Not thread-safe. */
final class CopyTopics implements Trimming.Topics {

    private final RunningWorker worker;
    private final Admin admin;
    private final Subscriber sink;
    private final ConnectorLedger ofSink;

    /** The topics that are known not to be compacted, which would refuse the deletion. */
    private final Set<String> deletable = new HashSet<>();

    private List<Integer> brokers = List.of();

    CopyTopics(RunningWorker worker, Subscriber sink, ConnectorLedger ofSink) {
        this.worker = worker;
        this.admin = worker.admin();
        this.sink = sink;
        this.ofSink = ofSink;
    }

    @Override
    public Map<TopicPartition, Long> bytes() {
        if (brokers.isEmpty()) {
            brokers = Futures.get(admin.describeCluster().nodes(), "list the brokers").stream()
                    .map(Node::id)
                    .toList();
        }
        Map<TopicPartition, Long> bytes = new HashMap<>();
        Futures.get(admin.describeLogDirs(brokers).allDescriptions(), "measure the topics").values().stream()
                .flatMap(folders -> folders.values().stream())
                .forEach(folder -> folder.replicaInfos().forEach((partition, log) -> {
                    if (log.size() > 0 && sink.reads(partition.topic())) {
                        bytes.put(partition, log.size());
                    }
                }));
        return bytes;
    }

    @Override
    public Map<TopicPartition, Trimming.Offsets> offsets(Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> committed = Futures.get(
                admin.listConsumerGroupOffsets(sink.group()).partitionsToOffsetAndMetadata(),
                "read the sink's offsets");
        Map<TopicPartition, Long> starts = offsets(partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(partitions, OffsetSpec.latest());
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> {
            OffsetAndMetadata commit = committed.get(partition);
            return new Trimming.Offsets(
                    requireNonNull(starts.get(partition)),
                    commit == null ? 0 : commit.offset(),
                    ofSink.position(partition),
                    requireNonNull(ends.get(partition)));
        }));
    }

    private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which) {
        var answer = admin.listOffsets(partitions.stream().collect(Collectors.toMap(each -> each, each -> which)));
        return Futures.get(answer.all(), "find the ends of the topics").entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, found -> found.getValue().offset()));
    }

    @Override
    public void delete(Map<TopicPartition, RecordsToDelete> arrived) {
        try (TopicKindClient kinds = worker.topicKinds()) {
            for (TopicPartition partition : arrived.keySet()) {
                if (deletable.add(partition.topic())) {
                    kinds.change(partition.topic(), TopicKind.EVENTS);
                }
            }
            Futures.get(admin.deleteRecords(arrived).all(), "delete the records that have arrived");
        } catch (KafkaException e) {
            deletable.clear(); // An ExpiryRound may have made a table of one.
            throw e;
        }
    }
}
