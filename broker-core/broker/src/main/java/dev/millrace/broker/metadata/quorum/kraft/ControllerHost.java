package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.config.QuorumSettings;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.controller.Policies;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.metadata.bootstrap.BootstrapDirectory;
import org.apache.kafka.metadata.placement.StripedReplicaPlacer;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns Kafka's {@link QuorumController} on a node with the controller role. It is active while the node leads the quorum. Any thread. */
public final class ControllerHost implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerHost.class);

    private final QuorumController controller;

    public ControllerHost(
            RaftNode raft,
            ClusterSettings cluster,
            ControllerSettings settings,
            Policies policies,
            Supplier<ClusterImage> image) {
        QuorumSettings quorum = cluster.quorum();
        int nodeId = cluster.nodeId();
        QuorumController.Builder builder = new QuorumController.Builder(
                        nodeId, raft.member().clusterId())
                .setRaftClient(raft.client())
                .setTime(raft.time())
                .setThreadNamePrefix("millrace-controller-")
                .setQuorumFeatures(new QuorumFeatures(
                        nodeId,
                        QuorumFeatures.defaultSupportedFeatureMap(false),
                        quorum.voters().stream().map(Node::id).toList()))
                .setConfigSchema(ControllerConfigRules.schema())
                .setConfigurationValidator(new ControllerConfigRules(
                        () -> BrokerConfigLayers.of(image.get(), nodeId, settings.brokerConfigs())))
                .setStaticConfig(Map.copyOf(settings.brokerConfigs()))
                .setDefaultNumPartitions(settings.defaultPartitions())
                .setDefaultReplicationFactor(settings.defaultReplicationFactor())
                .setReplicaPlacer(new StripedReplicaPlacer(
                        new Random(raft.environment().random().nextLong())))
                .setSessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(cluster.sessionTimeoutMs()))
                .setLeaderImbalanceCheckIntervalNs(period(quorum.rebalanceIntervalMs()))
                .setMaxIdleIntervalNs(period(quorum.idleIntervalMs()))
                .setUncleanLeaderElectionCheckIntervalMs(quorum.uncleanElectionIntervalMs())
                .setCreateTopicPolicy(Optional.ofNullable(policies.createTopic()))
                .setAlterConfigPolicy(Optional.ofNullable(policies.alterConfig()))
                .setDelegationTokenCache(new DelegationTokenCache(List.of()))
                .setFatalFaultHandler(raft::fail)
                .setNonFatalFaultHandler((message, cause) -> {
                    LOG.error("controller fault: {}", message, cause);
                    return new FaultHandlerException(message, cause);
                });
        Disk disk = raft.environment().disk();
        try {
            this.controller = builder.setBootstrapMetadata(
                            disk.exists(MetadataDirectory.BOOTSTRAP_FILE)
                                    ? new BootstrapDirectory(disk.describe("")).read()
                                    : StandaloneRecords.features(
                                            ClusterImage.empty(raft.member().clusterId())))
                    .build();
        } catch (Exception e) {
            throw new KafkaException("The controller can't start on " + disk.describe("") + ": " + e, e);
        }
    }

    private static OptionalLong period(long intervalMs) {
        return intervalMs > 0 ? OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(intervalMs)) : OptionalLong.empty();
    }

    public Controller controller() {
        return controller;
    }

    public boolean isActive() {
        return controller.isActive();
    }

    @Override
    public void close() {
        Utils.closeQuietly(controller, "the controller");
    }
}
