package dev.millrace.connect.worker.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connect.task.ErrorHeaders;
import dev.millrace.connect.task.ReplayRecords;
import dev.millrace.connect.worker.Clients;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RequestRefusedException;
import dev.millrace.connect.worker.client.AdminAnswers;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/**
 * Replays to a sink through a topic that only this sink reads. The records have offsets of their own there, so a sink that
 * stores offsets writes each exactly once.
 */
record SinkReplay(ConnectorQueue queue) implements ReplayTarget {

    /** Restarts the tasks unless they read the replay topic: they look for it when they start. */
    static SinkReplay subscribed(ConnectWorker worker, ConnectorQueue queue) {
        String connector = queue.owner().task().connector();
        Clients clients = worker.worker().clients();
        String servers = ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG;
        if (!Objects.equals(
                clients.sinkConsumerSettings(queue.owner()).get(servers),
                clients.deadLetterProducerSettings(queue.owner()).get(servers))) {
            throw RequestRefusedException.badRequest("The consumer and the producer of " + connector
                    + " have different bootstrap.servers: a replay needs the queue in the cluster that the sink reads");
        }
        String group = Clients.sinkGroup(connector, queue.owner().config());
        boolean assigned = AdminAnswers.find(
                        queue.admin().describeConsumerGroups(Set.of(group)).all(),
                        "Cannot look up group " + group,
                        GroupIdNotFoundException.class)
                .map(groups -> groups.get(group))
                .stream()
                .flatMap(described -> described.members().stream())
                .anyMatch(member ->
                        member.assignment().topicPartitions().contains(new TopicPartition(queue.replayTopic(), 0)));
        if (!assigned && !worker.tasks(connector).isEmpty()) {
            worker.restart(connector, true, false);
        }
        return new SinkReplay(queue);
    }

    @Override
    public List<ProducerRecord<byte[], byte[]>> records(ConnectorQueue.Letter letter) {
        String topic = letter.header(ErrorHeaders.TOPIC);
        return List.of(ReplayRecords.delivery(
                queue.replayTopic(), letter.key(), letter.record(), topic == null ? onlyTopic() : topic));
    }

    private String onlyTopic() {
        List<String> topics = ConnectorDefinition.list(queue.owner().config().get(ConnectorDefinition.TOPICS));
        if (topics.size() != 1) {
            throw new DataException("the letter does not name its topic, and the connector reads several: set "
                    + ConnectorDefinition.DLQ_CONTEXT + "=true for future letters");
        }
        return topics.get(0);
    }

    @Override
    public @Nullable UUID identity(ConnectorQueue.Letter letter) {
        String origin = letter.origin();
        var record = letter.record();
        return origin == null
                ? null
                : UUID.nameUUIDFromBytes((origin + " " + record.timestamp() + " " + Arrays.hashCode(record.key()) + " "
                                + Arrays.hashCode(record.value()))
                        .getBytes(UTF_8));
    }
}
