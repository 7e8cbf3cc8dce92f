package dev.millrace.broker;

import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.command.RegisterBroker;
import dev.millrace.broker.metadata.command.UpdateFeatures;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.SerializedRequest;
import dev.millrace.broker.simulation.ManualMetadataLog;
import dev.millrace.broker.simulation.RandomScheduler;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.simulation.SimulatedDisk;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * A broker assembled as in {@link Broker}, but without sockets and threads: its loops run in random order, and its disk
 * is in memory. It can be killed and restarted on the same data.
 */
final class SimulatedBroker {

    static final String TOPIC = "orders";
    private static final int PARTITION_LOOPS = 3;
    private static final int STEPS_MAX = 100_000;

    private final RandomScheduler turns;
    private final BrokerConfig config;
    private final SimulatedDisk disk;
    private final ManualMetadataLog log = new ManualMetadataLog();
    private final long seed;
    private long incarnations;
    private long ids;

    private Loop metadataLoop;
    private ClusterMetadata metadata;
    private Partitions partitions;
    private ApiHandlers table;
    private boolean serving;

    /** @param settings as in server.properties */
    SimulatedBroker(long seed, RandomScheduler turns, int partitionCount, Map<String, String> settings) {
        this.seed = seed;
        this.turns = turns;
        Map<String, String> all = new HashMap<>(settings);
        all.put("log.dirs", "/simulated");
        all.put("auto.create.topics.enable", "false");
        all.put("offsets.topic.num.partitions", "2");
        all.put("transaction.state.log.num.partitions", "2");
        config = BrokerConfig.parse(all);
        disk = new SimulatedDisk(seed);
        start();
        List<CreateTopics.NewTopic> topics = new ArrayList<>(config.internalTopics());
        topics.add(CreateTopics.NewTopic.of(TOPIC, partitionCount, (short) 1, Map.of()));
        RecordedCallback<List<CreateTopics.Outcome>> created = new RecordedCallback<>();
        metadata.submit(new CreateTopics(topics, false, created));
        stepUntilAnswered(created);
    }

    boolean isServing() {
        return serving;
    }

    SimulatedDisk disk() {
        return disk;
    }

    private void start() {
        metadataLoop = turns.loop();
        metadata = new ClusterMetadata(
                metadataLoop,
                log,
                new Controller(ClusterImage.empty("simulated"), config.controllerSettings(), this::uuid));
        NodeEnvironment environment = new NodeEnvironment(
                name -> turns.loop(),
                PARTITION_LOOPS,
                metadataLoop,
                turns.pool(),
                disk,
                List.of(disk),
                this::uuid,
                failure -> {
                    throw new AssertionError(failure);
                },
                line -> {},
                null);
        BrokerServices services = new BrokerServices(config, environment, metadata, null);
        partitions = services.partitions;
        partitions.start();
        table = new ApiHandlers(
                services.handlers(Uuid.ZERO_UUID, config.quotas(), new MetricsReporters(config)),
                new FinalizedFeatures(metadata::image),
                null);
        RecordedCallback<Boolean> ready = new RecordedCallback<>();
        metadataLoop.execute(() -> startMetadata(ready));
        stepUntilAnswered(ready);
        register();
        serving = true;
    }

    private Uuid uuid() {
        return new Uuid(seed, ++ids);
    }

    private void startMetadata(ResponseCallback<Boolean> ready) {
        try {
            metadata.start(() -> ready.answer(true));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void register() {
        RecordedCallback<Long> registered = new RecordedCallback<>();
        metadata.submit(registration(registered));
        stepUntilAnswered(registered);
    }

    private RegisterBroker registration(ResponseCallback<Long> registered) {
        return new RegisterBroker(
                config.nodeId(),
                new Uuid(5, ++incarnations),
                null,
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "here", 9092)),
                registered);
    }

    /** Starts a new leader epoch on every partition: coordinators reload their logs and lose their in-memory state. */
    void startNewLeaderEpoch() {
        metadata.submit(registration(new RecordedCallback<>()));
    }

    /** Kills the process and starts a new one on the same data. */
    void restart() {
        serving = false;
        turns.kill();
        disk.killProcess();
        while (!log.uncommitted().isEmpty()) {
            log.lose();
        }
        start();
    }

    /** Returns the finalized level of transaction.version. */
    int level() {
        return metadata.image().featureLevel(ClusterFeatures.TRANSACTION_VERSION);
    }

    void finalizeLevel(int level) {
        metadata.submit(new UpdateFeatures(
                List.of(new UpdateFeatures.Change(
                        ClusterFeatures.TRANSACTION_VERSION,
                        (short) level,
                        level < level() ? UpdateFeatures.Direction.SAFE_DOWNGRADE : UpdateFeatures.Direction.UPGRADE)),
                false,
                new RecordedCallback<>()));
    }

    /** Runs one task of a random loop. Returns false if there is nothing to do for now. */
    boolean step() {
        boolean stepped = turns.step();
        if (!log.uncommitted().isEmpty()) {
            metadataLoop.execute(log::commitAll);
        }
        return stepped;
    }

    private void stepUntilAnswered(RecordedCallback<?> callback) {
        for (int i = 0; callback.isOpen(); i++) {
            if (i > STEPS_MAX) {
                throw new AssertionError("the broker does not start");
            }
            if (!step()) {
                turns.advance(1);
            }
        }
    }

    /**
     * Serializes and parses the request before it is handled. The answer may arrive during any step, or never if the
     * broker is killed.
     */
    void send(ApiMessage request, int version, Consumer<ApiMessage> answered) {
        SerializedRequest serialized = SerializedRequest.of(request, version);
        ApiRequest.Peer peer = new ApiRequest.Peer(
                "1",
                InetAddress.getLoopbackAddress(),
                4711,
                KafkaPrincipal.ANONYMOUS,
                "PLAINTEXT",
                SecurityProtocol.PLAINTEXT,
                ApiRequest.Software.UNKNOWN);
        boolean[] answers = {false};
        table.dispatch(new ApiRequest<>(serialized.header(), serialized.body(), peer), new ResponseCallback<>() {
            @Override
            public void answer(ApiMessage value) {
                if (answers[0]) {
                    throw new AssertionError(serialized.header().apiKey() + " was answered twice");
                }
                answers[0] = true;
                answered.accept(value);
            }

            @Override
            public void fail(ApiException error) {
                answer(serialized.body().getErrorResponse(error).data());
            }
        });
    }

    /** Returns the partitions in which an open transaction hides records from read_committed readers. */
    List<String> hanging() {
        List<String> hanging = new ArrayList<>();
        for (Partition partition : partitions.all()) {
            long stable = partition
                    .reads()
                    .latestOffset(IsolationLevel.READ_COMMITTED, Partition.NO_EPOCH)
                    .offset();
            if (stable != partition.logEndOffset()) {
                hanging.add(partition.id().topicPartition() + ": " + stable + " of " + partition.logEndOffset() + ", "
                        + partition.writes().activeProducers());
            }
        }
        return hanging;
    }

    /** Passes all batches of a partition of the test topic to the consumer. */
    void replay(int number, Consumer<ReplayedBatch> consumer) {
        TopicImage topic = metadata.image().topic(TOPIC);
        Partition partition = topic == null ? null : partitions.find(topic.id(), number);
        if (partition == null) {
            throw new AssertionError("partition " + number + " is not there");
        }
        try {
            partition.reads().replay(consumer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
