package dev.millrace.connect.worker.factory;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.task.error.DeadLetterQueue;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.ErrorReporter;
import dev.millrace.connect.task.error.ReplayCheck;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.task.error.SourceLetters;
import dev.millrace.connect.task.sink.SinkRecovery;
import dev.millrace.connect.task.source.LetterOrder;
import dev.millrace.connect.task.source.SourceDeadLetters;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicCreator;
import dev.millrace.connect.worker.client.TopicLimitsCheck;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.rows.contract.TableSinkTask;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.sink.SinkTask;

/** Creates the topics and the parts of a task that belong to its connector's dead letter queue. One thread only. */
public final class DeadLetterParts {

    private static final String LARGE = Integer.toString(RecordClients.LETTER_BYTES_MAX);

    private final DeadLetterSettings settings;
    private final boolean tolerant;
    private final String replayTopic;
    private final Admin admin;
    private final TaskClock clock;
    private final UnaryOperator<String> hide = KnownSecrets.OF_PROCESS::hide;

    public DeadLetterParts(String workerGroup, Clients.Owner owner, Admin admin, TaskClock clock) {
        this.settings = DeadLetterSettings.of(owner.config());
        this.tolerant = ErrorPolicy.of(owner.config()).tolerateAll();
        this.replayTopic = ReplayRecords.topic(workerGroup, owner.task().connector());
        this.admin = admin;
        this.clock = clock;
    }

    public static boolean areWanted(Map<String, String> connectorConfig) {
        return !connectorConfig.getOrDefault(ConnectorDefinition.DLQ_TOPIC, "").isBlank();
    }

    ErrorReporter sinkQueue(Producer<byte[], byte[]> producer, TaskCounters counters) {
        ensure(settings.topic(), Map.of());
        return new DeadLetterQueue(producer, settings.topic(), settings.withContext(), counters, hide);
    }

    SinkRecovery sinkRecovery(SinkTask task, Supplier<SinkTask> instances, ReplayCheck check) {
        DeadLetterSettings.PutMode mode = tolerant ? settings.putMode() : DeadLetterSettings.PutMode.OFF;
        SinkRecovery.Search search = switch (mode) {
            case AUTO -> SinkRecovery.Search.UNLESS_CONNECTOR_REPORTS;
            case BUFFERED, UNBUFFERED -> SinkRecovery.Search.ALWAYS;
            case OFF -> SinkRecovery.Search.NEVER;
        };
        boolean buffers = mode == DeadLetterSettings.PutMode.AUTO
                ? task instanceof TableSinkTask || SinkBuffering.isPossible(task.getClass())
                : mode == DeadLetterSettings.PutMode.BUFFERED;
        // A connector that never had a replay needs no permission for the replay topic.
        boolean replays = TopicCreator.inTime(
                        replayTopic,
                        clock,
                        () -> new ClusterAdmin(admin)
                                .describe(
                                        replayTopic,
                                        UnknownTopicOrPartitionException.class,
                                        TopicAuthorizationException.class))
                .isPresent();
        return new SinkRecovery(
                search, buffers, settings.consecutiveMax(), instances, replays ? replayTopic : null, check);
    }

    /** Returns the queue of a source whose producer has these settings. */
    public SourceDeadLetters sourceQueue(
            Producer<byte[], byte[]> producer, Map<String, Object> producerSettings, TopicEnsurer topics) {
        ensure(
                settings.topic(),
                Map.of(
                        TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                        LARGE,
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_DELETE));
        TopicEnsurer existing = topic -> {
            topics.ensure(topic);
            producer.partitionsFor(topic); // Starts the broker's automatic creation, as a send would.
        };
        return new SourceDeadLetters(
                new SourceLetters(settings.topic(), hide),
                new TopicLimitsCheck(admin, existing, producerSettings, clock),
                new LetterOrder(clock));
    }

    /** Creates the replay topic. Its records never expire: a letter that outlives its record would be replayed again. */
    public void ensureReplayTopic() {
        ensure(
                replayTopic,
                Map.of(
                        TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                        LARGE,
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_DELETE,
                        TopicConfig.RETENTION_MS_CONFIG,
                        "-1",
                        TopicConfig.RETENTION_BYTES_CONFIG,
                        "-1"));
    }

    private void ensure(String topic, Map<String, String> config) {
        new TopicCreator(admin, name -> new NewTopic(name, 1, replicas()).configs(config), clock).ensureInTime(topic);
    }

    /** Returns at most the number of brokers, since a single broker is a common place to start. */
    private short replicas() {
        return (short) Math.min(settings.replicas(), new ClusterAdmin(admin).replicasMax());
    }
}
