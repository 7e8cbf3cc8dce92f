package dev.millrace.kafkatests;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.partition.Partition;
import java.io.File;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import kafka.log.LogManager;
import kafka.network.SocketServer;
import kafka.raft.KafkaRaftManager;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.DynamicBrokerConfig;
import kafka.server.KafkaApis;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.image.loader.MetadataLoader;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;
import org.mockito.stubbing.Answer;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Shows a Millrace node's state in the objects that Kafka's tests read, mostly to wait for a change. Their other methods
 * throw an exception that says "looks into". Any thread.
 */
record KafkaView(StandInNode node) {

    void attachTo(BrokerServer server) {
        KRaftMetadataCache metadata = metadata();
        Properties compacted = new Properties();
        compacted.put("cleanup.policy", "compact");
        server.socketServer_$eq(sockets());
        server.authorizerPlugin_$eq(authorizer());
        server.metadataCache_$eq(metadata);
        server.logManager_$eq(logs());
        server.groupCoordinator_$eq(
                answering(GroupCoordinator.class, Map.of("groupMetadataTopicConfigs", asked -> compacted)));
        server.dataPlaneRequestProcessor_$eq(answering(
                KafkaApis.class,
                Map.of(
                        "isConsumerGroupProtocolEnabled", asked -> image().featureLevel("group.version") > 0,
                        "authorizerPlugin", asked -> authorizer(),
                        "metadataCache", asked -> metadata)));
        Answer<Long> applied = asked -> node.internals().metadataAppliedOffset();
        server.sharedServer().loader_$eq(answering(MetadataLoader.class, Map.of("lastAppliedOffset", applied)));
        LoginMetrics.register(node, server.metrics());
    }

    @SuppressWarnings("unchecked")
    void attachTo(ControllerServer server) {
        server.socketServer_$eq(sockets());
        server.authorizerPlugin_$eq(authorizer());
        server.metadataCache_$eq(metadata());
        server.controller_$eq(controller());
        Answer<?> end = asked -> new LogOffsetMetadata(node.internals().metadataEndOffset());
        RaftLog log = answering(RaftLog.class, Map.of("endOffset", end));
        server.sharedServer().raftManager_$eq(answering(KafkaRaftManager.class, Map.of("raftLog", asked -> log)));
        server.socketServerFirstBoundPortFuture()
                .complete(node.port(server.config().controllerListenerNames().get(0)));
    }

    /** Copies the node's own dynamic settings into Kafka's object. */
    KafkaConfig withDynamicSettings(KafkaConfig config) {
        if (node.isRunning()) {
            Map<String, String> current =
                    image().configs(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(config.nodeId())));
            DynamicBrokerConfig shown = config.dynamicConfig();
            if (!current.equals(CollectionConverters.asJava(shown.currentDynamicBrokerConfigs()))) {
                shown.updateBrokerConfig(config.nodeId(), Utils.mkProperties(current), false);
            }
        }
        return config;
    }

    private SocketServer sockets() {
        Answer<Integer> port = asked -> node.port(asked.<ListenerName>getArgument(0).value());
        return answering(SocketServer.class, Map.of("boundPort", port));
    }

    private Option<Plugin<Authorizer>> authorizer() {
        NodeAuthorizer authorizer = node.internals().authorizer();
        return authorizer == null
                ? Option.empty()
                : Option.apply(Plugin.wrapInstance(authorizer.plugin(), null, "authorizer.class.name"));
    }

    private Controller controller() {
        ControllerHost host = node.internals().controller();
        if (host != null) {
            return host.controller();
        }
        return answering(
                Controller.class,
                Map.of(
                        "isActive", asked -> node.isRunning(),
                        "waitForReadyBrokers", asked -> CompletableFuture.completedFuture(null)));
    }

    private ClusterImage image() {
        return node.internals().image();
    }

    private Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(image().topic(name));
    }

    private KRaftMetadataCache metadata() {
        return answering(
                KRaftMetadataCache.class,
                Map.of(
                        "numPartitions", asked -> partitionCount(asked.getArgument(0)),
                        "getLeaderAndIsr", asked -> leaderAndIsr(asked.getArgument(0), asked.getArgument(1)),
                        "hasAliveBroker", asked -> image().liveBroker(asked.getArgument(0)) != null));
    }

    private Optional<Integer> partitionCount(String name) {
        return topic(name).map(topic -> topic.partitions().size());
    }

    private Optional<LeaderAndIsr> leaderAndIsr(String name, int number) {
        return topic(name)
                .map(topic -> topic.partition(number))
                .map(partition -> new LeaderAndIsr(
                        partition.leader(),
                        partition.leaderEpoch(),
                        partition.isr(),
                        LeaderRecoveryState.RECOVERED,
                        partition.partitionEpoch()));
    }

    private Option<Partition> replica(TopicPartition id) {
        return OptionConverters.toScala(
                topic(id.topic()).map(topic -> node.internals().partitions().find(topic.id(), id.partition())));
    }

    ReplicaManager replicas() {
        Answer<?> online = asked -> replica(asked.getArgument(0)).map(KafkaView::partition);
        return answering(ReplicaManager.class, Map.of("onlinePartition", online));
    }

    private LogManager logs() {
        Answer<?> directories = asked -> CollectionConverters.asScala(
                node.internals().partitions().logDirs().stream().map(File::new).toList());
        return answering(
                LogManager.class,
                Map.of(
                        "getLog", asked -> replica(asked.getArgument(0)).map(KafkaView::log),
                        "getLog$default$2", asked -> false,
                        "liveLogDirs", directories));
    }

    private static kafka.cluster.Partition partition(Partition replica) {
        return answering(
                kafka.cluster.Partition.class,
                Map.of(
                        "leaderLogIfLocal", asked -> Option.apply(replica.isLeader() ? log(replica) : null),
                        "log", asked -> Option.apply(log(replica))));
    }

    private static UnifiedLog log(Partition replica) {
        return answering(
                UnifiedLog.class,
                Map.of(
                        "logStartOffset", asked -> replica.logStartOffset(),
                        "logEndOffset", asked -> replica.logEndOffset(),
                        "highWatermark", asked -> replica.highWatermark()));
    }

    private static <T> T answering(Class<T> type, Map<String, Answer<?>> answers) {
        Answer<?> byName = asked -> answers.getOrDefault(asked.getMethod().getName(), KafkaView::refuse)
                .answer(asked);
        return Mockito.mock(type, Mockito.withSettings().stubOnly().defaultAnswer(byName));
    }

    private static Object refuse(InvocationOnMock asked) {
        if (asked.getMethod().getName().equals("toString")) {
            return "Millrace";
        }
        throw new UnsupportedOperationException("The test looks into "
                + asked.getMethod().getDeclaringClass().getSimpleName() + "."
                + asked.getMethod().getName());
    }
}
