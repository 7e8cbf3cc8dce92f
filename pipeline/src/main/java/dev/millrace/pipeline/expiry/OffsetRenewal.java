package dev.millrace.pipeline.expiry;

import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the offsets of sinks and jobs that are stopped or have failed, which would otherwise read their input a second time. A broker
 * deletes offsets {@code offsets.retention.minutes} after their group's last member has left, whatever is committed since (KIP-211).
 * So a consumer joins each such group, and leaves it again.
 */
final class OffsetRenewal {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetRenewal.class);

    private static final String RETENTION = "offsets.retention.minutes";

    /** Kafka's default, for brokers that don't tell theirs. */
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(7);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 300;

    private final ClusterAdmin cluster;
    private final Function<String, Consumer<?, ?>> members;

    /** @param members creates a consumer of a classic group, which commits nothing */
    OffsetRenewal(ClusterAdmin cluster, Function<String, Consumer<?, ?>> members) {
        this.cluster = cluster;
        this.members = members;
    }

    /** Returns the time after which the brokers delete the offsets of a group without members. */
    long retentionMs() {
        try {
            Node node = cluster.brokers().iterator().next();
            var broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
            return Futures.get(cluster.client().describeConfigs(List.of(broker)).all(), "describe a broker")
                    .values()
                    .stream()
                    .flatMap(config -> config.entries().stream())
                    .filter(entry -> entry.name().equals(RETENTION))
                    .map(ConfigEntry::value)
                    .mapToLong(minutes -> TimeUnit.MINUTES.toMillis(Long.parseLong(minutes.strip())))
                    .findFirst()
                    .orElse(RETENTION_MS);
        } catch (KafkaException e) {
            LOG.debug("{} is not known: error={}", RETENTION, e.getMessage());
            return RETENTION_MS;
        }
    }

    void renew(Collection<String> groups) {
        for (String group : groups) {
            try {
                Set<String> topics = cluster.committedTopics(group);
                if (!topics.isEmpty() && cluster.group(group).orElseThrow().groupState() == GroupState.EMPTY) {
                    visit(group, topics);
                }
            } catch (KafkaException e) {
                LOG.warn("The offsets of group {} may expire, will try again: error={}", group, e.getMessage());
            }
        }
    }

    /** In a group with members, the offsets of topics without a subscriber expire. */
    private void visit(String group, Set<String> topics) {
        try (Consumer<?, ?> member = members.apply(group)) {
            member.subscribe(topics);
            for (int polls = 0; member.groupMetadata().generationId() < 0; polls++) {
                if (polls == POLLS_MAX) {
                    throw new KafkaException("The group takes no member");
                }
                member.poll(POLL);
            }
        }
        LOG.debug("Renewed the offsets of a group without members: group={}", group);
    }
}
