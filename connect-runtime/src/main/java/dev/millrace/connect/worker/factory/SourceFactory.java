package dev.millrace.connect.worker.factory;

import static dev.millrace.connect.worker.factory.TaskServices.closeAfter;
import static dev.millrace.connect.worker.factory.TaskServices.held;

import dev.millrace.connect.health.Vitals;
import dev.millrace.connect.mirror.LogRelay;
import dev.millrace.connect.mirror.MirrorOffsets;
import dev.millrace.connect.mirror.MirrorSettings;
import dev.millrace.connect.mirror.Round;
import dev.millrace.connect.position.MirrorPositions;
import dev.millrace.connect.position.WaitAnswers;
import dev.millrace.connect.position.Waits;
import dev.millrace.connect.task.WorkerTask;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.ErrorPolicy;
import dev.millrace.connect.task.error.ErrorReporter;
import dev.millrace.connect.task.mirror.MirrorConversion;
import dev.millrace.connect.task.mirror.MirrorOutbox;
import dev.millrace.connect.task.mirror.MirrorSource;
import dev.millrace.connect.task.mirror.WorkerMirrorTask;
import dev.millrace.connect.task.source.AtLeastOnceDelivery;
import dev.millrace.connect.task.source.ExactlyOnceDelivery;
import dev.millrace.connect.task.source.GroupedPolls;
import dev.millrace.connect.task.source.SourceContext;
import dev.millrace.connect.task.source.SourceDelivery;
import dev.millrace.connect.task.source.SourceInstance;
import dev.millrace.connect.task.source.SourceTaskSettings;
import dev.millrace.connect.task.source.TopicCreationRules;
import dev.millrace.connect.task.source.TopicEnsurer;
import dev.millrace.connect.task.source.TransactionBoundary;
import dev.millrace.connect.task.source.TransactionRequests;
import dev.millrace.connect.task.source.WorkerSourceTask;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.client.ClientFactory;
import dev.millrace.connect.worker.client.MirrorTopics;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicCreator;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.connect.worker.config.OwnTopics;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.connect.worker.job.JobState;
import dev.millrace.connect.worker.offset.OffsetCommitter;
import dev.millrace.connect.worker.offset.SourceOffsets;
import dev.millrace.connect.worker.offset.ZombieFencing;
import dev.millrace.connect.worker.storage.TaskPositions;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.connect.worker.supervision.TaskThread;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Builds and starts the task of a source or a mirror, on its own thread. */
record SourceFactory(
        WorkerConfig config,
        String clusterId,
        ConfiguredPlugins plugins,
        Clients clients,
        Admin admin,
        WorkerStorage storage,
        OffsetCommitter committer,
        Metrics metrics,
        InstantSource clock,
        TaskServices services,
        JobState state) {

    private static final int TRANSACTION_TIMEOUT_MS_MIN = 60_000;

    WorkerTask start(
            SourceTask task,
            Map<String, String> taskConfig,
            Clients.Owner owner,
            TaskThread thread,
            List<AutoCloseable> held) {
        Map<String, String> connectorConfig = owner.config();
        ErrorPolicy policy = ErrorPolicy.of(connectorConfig);
        List<ErrorReporter> reporters = TaskServices.reporters(policy);
        ErrorHandler errors = new ErrorHandler(owner.task(), policy, reporters, thread, thread.counters());
        SourceTaskSettings settings = SourceTaskSettings.of(owner.task(), task, errors, policy, thread.counters());
        Transformations<SourceRecord> transformations = plugins.transformations(connectorConfig);
        Converters converters = plugins.converters(forConverters(connectorConfig));
        boolean exactlyOnce = config.exactlyOnceSource() == WorkerConfig.ExactlyOnceSource.ENABLED;
        TransactionRequests requests = new TransactionRequests();
        SourceOffsets offsets = held(held, new SourceOffsets(config, storage, clients, owner));
        Map<String, Object> producerSettings = exactlyOnce
                ? clients.transactionalProducerSettings(owner, transactionTimeoutMs(connectorConfig))
                : clients.sourceProducerSettings(owner);
        boolean queued = policy.tolerateAll() && DeadLetterParts.areWanted(connectorConfig);
        Producer<byte[], byte[]> producer = held(
                held,
                ClientFactory.sourceProducer(
                        queued ? RecordClients.withRoomForLetters(producerSettings) : producerSettings,
                        () -> clients.targetAdmin(owner)));
        PluginMetrics ofTask = services.pluginMetrics(thread, held);
        var instance = new SourceInstance(metrics, ofTask);
        Vitals vitals = thread.counters().vitals();
        TopicEnsurer topics = refusingInternal(owner, topicEnsurer(owner, instance::topicsToCreate, thread, held));
        if (queued) {
            settings = settings.with(
                    new DeadLetterParts(config.groupId(), owner, held(held, clients.targetAdmin(owner)), thread)
                            .sourceQueue(producer, producerSettings, topics));
        }
        Duration closeTimeout = Duration.ofMillis(config.taskShutdownTimeoutMs());
        thread.counters().declareRemaining(instance::remainingRows);
        if (Mirror.isEnabled(connectorConfig)) {
            String location = plugins.connector(connectorConfig).location();
            MirrorSettings.requireContract(plugins.source(connectorConfig), task, location);
            MirrorSettings.requireFitting(
                    connectorConfig, exactlyOnce && boundary(connectorConfig) instanceof TransactionBoundary.Poll);
            var delivery = new ExactlyOnceDelivery(
                    settings, producer, offsets, boundary(connectorConfig), requests, closeTimeout);
            thread.onAbandon(delivery::abandon);
            new ZombieFencing(config, storage, clients, admin).prepare(owner, thread, delivery::prepare);
            var stored = new MirrorOffsets(offsets.awaitAll());
            TaskPositions positions = clients.writesElsewhere(owner)
                    ? null
                    : storage.positionsOf(owner.task().connector(), services.adminFor(owner, held));
            var waits = new WaitAnswers(
                    positions == null ? () -> Waits.NONE : positions::lastRequest, InstantSource.system()::millis);
            var source = new MirrorSource(
                    () -> (SourceTask) plugins.newTask(taskConfig, plugins.connector(connectorConfig)),
                    new SourceContext(taskConfig, stored, null, ofTask),
                    config.mirrorCluster(clusterId),
                    instance,
                    vitals,
                    waits);
            return new WorkerMirrorTask(
                    settings,
                    MirrorSchedule.of(connectorConfig),
                    new MirrorConversion(
                            settings, transformations, converters, RecordClients.requestBytesMax(producerSettings)),
                    new WorkerMirrorTask.Ports(
                            source,
                            new MirrorOutbox(
                                    delivery,
                                    topics,
                                    services.topicsInUse(owner.task()),
                                    thread.counters(),
                                    stored,
                                    positions == null
                                            ? null
                                            : new MirrorPositions(
                                                    positions, waits, stored::writtenTopics, source::topics),
                                    new CommitPacing(InstantSource.system())::pauseMsAfter),
                            mirrorWork(owner, held),
                            Long.toHexString(clock.millis())));
        }
        SourceDelivery delivery;
        OffsetStorageReader reader = offsets;
        if (exactlyOnce) {
            TransactionBoundary boundary = boundary(connectorConfig);
            var transactions = new ExactlyOnceDelivery(settings, producer, offsets, boundary, requests, closeTimeout);
            delivery = transactions;
            if (boundary instanceof TransactionBoundary.Poll
                    && !settings.hooks().areUsed()) {
                var grouped = new GroupedPolls(
                        transactions, thread, new TaskAlarm(owner.task()), thread.counters()::remaining);
                delivery = grouped;
                reader = grouped.committingBefore(offsets);
            }
        } else {
            delivery = new AtLeastOnceDelivery(settings, producer, offsets, committer, closeTimeout);
        }
        thread.onAbandon(delivery::abandon);

        boolean asked = exactlyOnce && boundary(connectorConfig) instanceof TransactionBoundary.Connector;
        SourceContext context = new SourceContext(taskConfig, reader, asked ? requests : null, ofTask);
        thread.counters().idleOnlyWhen(instance::isCaughtUp);
        thread.counters().declareTopics(instance::topics);
        WorkerSourceTask workerTask = new WorkerSourceTask(
                settings,
                transformations,
                converters,
                delivery,
                topics,
                services.topicsInUse(owner.task()),
                topicCheck(owner, thread));
        try {
            if (exactlyOnce) {
                new ZombieFencing(config, storage, clients, admin).prepare(owner, thread, delivery::prepare);
            } else {
                delivery.prepare();
            }
            vitals.observe(task);
            instance.start(task, context);
        } catch (RuntimeException e) {
            closeAfter(workerTask, e);
            throw e;
        }
        return workerTask;
    }

    private LogRelay.Ports mirrorWork(Clients.Owner owner, List<AutoCloseable> held) {
        Admin ofTopics = clients.writesElsewhere(owner)
                ? held(held, clients.targetAdmin(owner))
                : services.adminFor(owner, held);
        Path folder = config.jobs().stateDir();
        Supplier<Round.Workspace> workspaces = () -> new Round.Workspace(
                new MirrorTopics(ofTopics, held(held, new BoundedReader(() -> clients.mirrorConsumer(owner)))),
                new ScratchFile(folder));
        String own = "mirror-" + UUID.nameUUIDFromBytes(owner.task().toString().getBytes(StandardCharsets.UTF_8));
        var rows = new KeptScratchFile(state.directory().resolve(own), () -> held(held, state.use(own, "")));
        return new LogRelay.Ports(workspaces.get(), workspaces.get(), new ScratchFile(folder), rows);
    }

    private int transactionTimeoutMs(Map<String, String> connectorConfig) {
        long longestMs =
                boundary(connectorConfig) instanceof TransactionBoundary.Interval interval ? interval.intervalMs() : 0;
        return (int) Math.min(Integer.MAX_VALUE, TRANSACTION_TIMEOUT_MS_MIN + longestMs);
    }

    private TransactionBoundary boundary(Map<String, String> connectorConfig) {
        String boundary = connectorConfig.getOrDefault(ConnectorDefinition.BOUNDARY, "poll");
        String interval = connectorConfig.get(ConnectorDefinition.BOUNDARY_INTERVAL_MS);
        return switch (boundary.trim().toLowerCase(Locale.ROOT)) {
            case "interval" ->
                new TransactionBoundary.Interval(
                        interval == null ? config.offsetFlushIntervalMs() : Long.parseLong(interval.trim()));
            case "connector" -> new TransactionBoundary.Connector();
            default -> new TransactionBoundary.Poll();
        };
    }

    /** The input may choose a topic, by the name of a table or a field. A config may name an internal one, to restore it. */
    private TopicEnsurer refusingInternal(Clients.Owner owner, TopicEnsurer topics) {
        if (clients.writesElsewhere(owner)) {
            return topics;
        }
        InternalTopics internal = config.internalTopics();
        Set<String> named = OwnTopics.namedBySource(owner.config());
        return topic -> {
            if (topic != null && internal.contains(topic) && !named.contains(topic)) {
                throw new ConnectException("A record is for the internal topic " + topic
                        + ": give the connector's topics a prefix, or leave that input out");
            }
            topics.ensure(topic);
        };
    }

    private TopicEnsurer topicEnsurer(
            Clients.Owner owner, Supplier<List<String>> expected, TaskThread thread, List<AutoCloseable> held) {
        if (!config.topicCreation() || !TopicCreationRules.isUsedBy(owner.config())) {
            return topic -> {}; // The broker creates the topic or refuses the records.
        }
        return new TopicCreator(
                services.adminFor(owner, held), TopicCreationRules.of(owner.config())::topic, expected, thread);
    }

    /** Tells the key converter of a mirror that the key may become any other. */
    private static Map<String, String> forConverters(Map<String, String> connectorConfig) {
        Map<String, String> settings = new HashMap<>(connectorConfig);
        if (Mirror.isEnabled(settings)) {
            settings.put(WorkerConfig.KEY_CONVERTER + "." + Mirror.ENABLE, "true");
        }
        return settings;
    }

    /** The first task watches the topics of all. Those of bad records may be deleted without a loss. */
    private LongConsumer topicCheck(Clients.Owner owner, TaskThread thread) {
        if (owner.task().task() != 0 || clients.writesElsewhere(owner)) {
            return nowMs -> {};
        }
        String connector = owner.task().connector();
        var watch = new SourceTopicWatch(
                admin,
                () -> {
                    Map<String, Uuid> ids = storage.statuses().topicIds(connector);
                    ids.keySet().removeAll(DeadLetterSettings.topicsOfMalformedInput(owner.config()));
                    return ids;
                },
                (topic, id) -> storage.statuses().putTopicId(storage.log(), connector, topic, id));
        thread.showWarnings(() -> watch.warnings().stream()
                .map(line -> Problem.of(Code.OTHER, line))
                .toList());
        return watch::check;
    }
}
