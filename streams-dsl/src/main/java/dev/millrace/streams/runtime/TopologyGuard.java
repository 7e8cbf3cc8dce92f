package dev.millrace.streams.runtime;

import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.evolution.Continuation;
import dev.millrace.streams.evolution.StateOutline;
import dev.millrace.streams.evolution.TopicRole;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a changed topology from losing state. The roles of the application's internal topics are the last record of a compacted
 * topic; each start compares its own with them.
 */
final class TopologyGuard {

    private static final Logger LOG = LoggerFactory.getLogger(TopologyGuard.class);
    private static final byte[] KEY = "roles".getBytes(StandardCharsets.UTF_8);

    private final Engine engine;
    private final Admin admin;

    final String topic;

    TopologyGuard(Engine engine, Admin admin) {
        this.engine = engine;
        this.admin = admin;
        this.topic = StateOutline.topicOf(engine.settings.applicationId());
    }

    /**
     * Compares the topology with the last one, and changes nothing.
     *
     * @throws TopologyException if state or unprocessed records would be left behind without the user's consent, or an aggregate would be wrong
     */
    Continuation check() throws InterruptedException {
        Continuation continuation = new LastTopology(
                        admin, () -> engine.clients.restoreConsumer(0, MemoryBudget.FETCH_BYTES_MAX))
                .continueWith(engine.settings.stateOutline(engine.topics));
        continuation.check();
        continuation
                .renamed()
                .forEach((name, other) ->
                        LOG.info("Internal topic has another name on the brokers: name={} topic={}", name, other));
        return continuation;
    }

    void record(List<TopicRole> roles) throws InterruptedException {
        try (Producer<byte[], byte[]> producer = engine.clients.plainProducer()) {
            TopicSetup.await(producer.send(
                    new ProducerRecord<>(topic, 0, KEY, TopicRole.encode(roles).getBytes(StandardCharsets.UTF_8))));
        }
    }
}
