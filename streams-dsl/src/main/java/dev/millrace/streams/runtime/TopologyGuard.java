package dev.millrace.streams.runtime;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.evolution.TableAggregates;
import dev.millrace.streams.evolution.TopicRole;
import dev.millrace.streams.evolution.TopicRoles;
import dev.millrace.streams.evolution.TopologyChange;
import dev.millrace.streams.plan.InternalTopics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a changed topology from losing state. The roles of the application's internal topics are the last record of a compacted
 * topic; each start compares its own with them.
 */
final class TopologyGuard {

    private static final Logger LOG = LoggerFactory.getLogger(TopologyGuard.class);
    private static final byte[] KEY = "roles".getBytes(StandardCharsets.UTF_8);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final Engine engine;
    private final Admin admin;

    /** With this ending, Kafka's tool for resetting an application deletes it along with the others. */
    final String topic;

    TopologyGuard(Engine engine, Admin admin) {
        this.engine = engine;
        this.admin = admin;
        this.topic = engine.settings.applicationId() + "-millrace-topology-changelog";
    }

    /** The roles of this start, and whether they differ from the recorded ones. */
    record Verdict(List<TopicRole> roles, boolean changed) {

        /** Returns the topics that have another name on the broker than in the topology. */
        Map<String, String> renamed() {
            return roles.stream()
                    .filter(role -> !role.name().equals(role.topic()))
                    .collect(Collectors.toMap(TopicRole::name, TopicRole::topic));
        }
    }

    /**
     * Compares the topology with the last one, and changes nothing.
     *
     * @throws TopologyException if state or unprocessed records would be left behind without the user's consent, or an aggregate would be wrong
     */
    Verdict check() throws InterruptedException {
        Set<String> existing = TopicSetup.await(admin.listTopics().names());
        List<TopicRole> now = TopicRoles.of(engine.topics);
        List<TopicRole> recorded = existing.contains(topic) ? read() : null;
        List<TopicRole> before = recorded != null ? recorded : TopologyChange.guessBefore(now, existing);
        Map<String, String> kept = kept(now, existing);
        Predicate<String> filled = name -> existing.contains(name) && hasRecords(name);
        List<TopicRole> roles = new TopologyChange(before, now, kept).resolve(filled);
        Set<String> left = topics(before);
        left.removeAll(topics(roles));
        engine.settings.list(Settings.TOPICS_DISCARD).forEach(left::remove);
        left.removeIf(filled.negate());
        if (!left.isEmpty()) {
            List<String> fresh = roles.stream()
                    .filter(role -> !topics(before).contains(role.topic()))
                    .map(TopicRole::name)
                    .toList();
            throw new TopologyException("The changed topology of '" + engine.settings.applicationId()
                    + "' would leave state or unprocessed records behind. To agree, set "
                    + Settings.TOPICS_DISCARD + "=" + String.join(",", left)
                    + (fresh.isEmpty()
                            ? ""
                            : " ; to go on with such a topic, set " + Settings.TOPICS_KEEP
                                    + "=NEW:OLD, where NEW is one of " + fresh));
        }
        var verdict = new Verdict(roles, !roles.equals(recorded == null ? List.of() : recorded));
        if (engine.topics instanceof InternalTopics own) {
            Set<String> continued = topics(before);
            continued.addAll(kept.values());
            new TableAggregates(own.withNames(verdict.renamed()), continued, filled).check();
        }
        verdict.renamed()
                .forEach((name, other) ->
                        LOG.info("Internal topic has another name on the brokers: name={} topic={}", name, other));
        return verdict;
    }

    private static Set<String> topics(List<TopicRole> roles) {
        return roles.stream().map(TopicRole::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, String> kept(List<TopicRole> now, Set<String> existing) {
        var pairs = new HashMap<String, String>();
        for (String pair : engine.settings.list(Settings.TOPICS_KEEP)) {
            String[] names = pair.split(":");
            if (names.length != 2
                    || !topics(now).contains(names[0])
                    || !existing.contains(names[1])
                    || pairs.containsValue(names[1])) {
                throw new TopologyException(Settings.TOPICS_KEEP + " has '" + pair
                        + "': write NEW:OLD, where OLD exists and is named once, and NEW is one of " + topics(now));
            }
            pairs.put(names[0], names[1]);
        }
        return pairs;
    }

    private boolean hasRecords(String name) {
        try {
            return !new InputProgress(engine, admin).drained(Set.of(name));
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private @Nullable List<TopicRole> read() {
        var partition = new TopicPartition(topic, 0);
        Consumer<byte[], byte[]> consumer = engine.clients.restoreConsumer(0);
        try {
            consumer.assign(Set.of(partition));
            long end = consumer.endOffsets(Set.of(partition)).getOrDefault(partition, 0L);
            if (end == 0) {
                return null;
            }
            consumer.seek(partition, end - 1);
            List<ConsumerRecord<byte[], byte[]>> last =
                    consumer.poll(READ_TIMEOUT).records(partition);
            if (last.isEmpty()) {
                throw new TimeoutException("The last record of topic " + topic + " can't be read.");
            }
            return TopicRole.decode(new String(last.get(last.size() - 1).value(), StandardCharsets.UTF_8));
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    void record(List<TopicRole> roles) throws InterruptedException {
        try (Producer<byte[], byte[]> producer = engine.clients.plainProducer()) {
            TopicSetup.await(producer.send(
                    new ProducerRecord<>(topic, 0, KEY, TopicRole.encode(roles).getBytes(StandardCharsets.UTF_8))));
        }
    }
}
