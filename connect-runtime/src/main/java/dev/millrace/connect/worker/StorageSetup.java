package dev.millrace.connect.worker;

import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.ConfigWriter;
import dev.millrace.connect.worker.storage.OffsetStore;
import dev.millrace.connect.worker.storage.OptionalTransactions;
import dev.millrace.connect.worker.storage.PeerCalls;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.connect.worker.storage.PositionStore;
import dev.millrace.connect.worker.storage.StatusStore;
import dev.millrace.connect.worker.storage.StorageLog;
import dev.millrace.connect.worker.storage.StorageTopic;
import dev.millrace.connect.worker.storage.StorageTopics;
import dev.millrace.connect.worker.storage.TransactionalConfigWriter;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the storage that a worker's settings describe. */
final class StorageSetup {
    private static final Logger LOG = LoggerFactory.getLogger(StorageSetup.class);

    private StorageSetup() {}

    /** Creates the missing topics, and reads all to their ends. */
    static WorkerStorage open(WorkerConfig config, Clients clients, Admin admin, Runnable onPlanChange) {
        String configTopic = config.configTopic().name();
        var topics = new StorageTopics(admin, config.group().enabled() ? config.groupId() : null);
        Map<String, Integer> partitions = new HashMap<>();
        Stream.of(config.configTopic(), config.offsetTopic(), config.statusTopic())
                .forEach(topic -> partitions.put(topic.name(), topics.ensure(topic)));
        if (partitions.getOrDefault(configTopic, 1) > 1) {
            throw new ConnectException("Topic " + configTopic + " has " + partitions.get(configTopic)
                    + " partitions; the config topic must have 1, for its records count in their order");
        }
        String activityTopic = config.activityTopic();
        if (config.group().enabled()) {
            partitions.putAll(ensureOwnTopic(topics, activityTopic, config, "Status details cover this worker only"));
        }
        String positionTopic = config.positionTopic();
        partitions.putAll(
                ensureOwnTopic(topics, positionTopic, config, "The results of jobs may show parts of transactions"));
        if (partitions.getOrDefault(positionTopic, 1) > 1) {
            throw new ConnectException("Topic " + positionTopic + " has " + partitions.get(positionTopic)
                    + " partitions; create it again with 1");
        }
        var plan = new PlanStore(configTopic, onPlanChange);
        var offsets = new OffsetStore(config.offsetTopic().name(), Duration.ofMillis(config.offsetFlushTimeoutMs()));
        var statuses = new StatusStore(config.statusTopic().name());
        String sharedTopic = partitions.containsKey(activityTopic) ? activityTopic : null;
        var activities = new ActivityStore(sharedTopic);
        var peers = new PeerCalls(sharedTopic, config.workerId());
        var positions = new PositionStore(positionTopic, plan, statuses, config.hasGroup() ? config.workerId() : null);
        var log = new StorageLog(
                clients.storageConsumer(),
                clients.storageProducer(),
                admin,
                Map.of(
                        configTopic,
                        positions.watching(plan),
                        offsets.topic(),
                        offsets,
                        config.statusTopic().name(),
                        positions.watching(statuses),
                        positionTopic,
                        positions,
                        activityTopic,
                        peers.before(activities)));
        try {
            log.start(partitions);
            if (partitions.containsKey(positionTopic)) {
                positions.start(log);
            }
        } catch (RuntimeException e) {
            log.close();
            throw e;
        }
        return new WorkerStorage(
                log,
                plan,
                offsets,
                statuses,
                activities,
                peers,
                partitions.containsKey(positionTopic) ? positions : null,
                configWriter(config, clients, log));
    }

    private static ConfigWriter configWriter(WorkerConfig config, Clients clients, StorageLog log) {
        String topic = config.configTopic().name();
        if (!config.group().enabled()) {
            return ConfigWriter.direct(log, topic);
        }
        if (config.exactlyOnceSource() != WorkerConfig.ExactlyOnceSource.DISABLED) {
            return new TransactionalConfigWriter(log, topic, () -> clients.configProducer(Map.of()));
        }
        int timeoutMs = Math.toIntExact(OptionalTransactions.TIMEOUT.toMillis());
        Map<String, Object> limits = Map.of(
                ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMs, ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, timeoutMs);
        return new OptionalTransactions(log, topic, () -> clients.configProducer(limits));
    }

    /** ACLs that were made for Kafka Connect don't cover Millrace's own topics, so the worker also starts without them. */
    private static Map<String, Integer> ensureOwnTopic(
            StorageTopics topics, String name, WorkerConfig config, String loss) {
        try {
            var topic =
                    new StorageTopic(name, 1, config.statusTopic().replicationFactor(), ActivityStore.TOPIC_SETTINGS);
            int partitions = topics.ensure(topic);
            topics.requireAccess(name);
            return Map.of(name, partitions);
        } catch (RetriableException e) {
            throw e; // An outage must not leave this worker without a topic that the others have.
        } catch (ConnectException e) {
            LOG.warn("{}; create the compacted topic and restart: topic={} error={}", loss, name, e.getMessage());
            return Map.of();
        }
    }
}
