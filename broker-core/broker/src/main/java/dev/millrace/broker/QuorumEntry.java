package dev.millrace.broker;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.membership.QuorumDiscovery;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.quorum.MetadataDirectory;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.request.AccessPolicy;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.NodeContext;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.request.config.ConfigApis;
import dev.millrace.broker.request.controller.ControllerApis;
import dev.millrace.broker.request.security.SecurityApis;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The first phase of a node in a cluster: it answers on the controller listener, and finds its cluster unless its data names one. */
final class QuorumEntry {
    final ControllerApis apis = new ControllerApis(() -> this.image);
    final BrokerConfig config;
    final ClusterSettings settings;
    final NodeEnvironment environment;
    final PeerNetwork network;
    final PrincipalSerdes principals;

    /** For the features in ApiVersions, the access rules and DescribeConfigs. */
    volatile ClusterImage image = ClusterImage.empty("");

    QuorumEntry(BrokerConfig config, NodeEnvironment environment, PeerNetwork network) {
        this.config = config;
        this.settings = Objects.requireNonNull(config.cluster());
        this.environment = environment;
        this.network = network;
        this.principals = new PrincipalSerdes(config.security()::newPrincipalSerde);
    }

    ApiHandlers controllerHandlers() {
        FinalizedFeatures features = new FinalizedFeatures(() -> image);
        AccessPolicy policy = environment.authorizer();
        List<ApiHandler<?, ?>> acls = environment.aclHandlers();
        ApiHandlers forwarded = new ApiHandlers(apis.forwardedHandlers(acls), features, policy);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(apis.handlers());
        handlers.addAll(acls);
        var node = new NodeContext(config.nodeId(), () -> image, config.all(), new JavaLoggers());
        handlers.add(ConfigApis.describeHandler(node));
        handlers.addAll(SecurityApis.saslHandlers());
        handlers.add(apis.envelopeHandler(forwarded, principals));
        return new ApiHandlers(handlers, features, policy);
    }

    /** @param clusterId from the node's directories; null if they are new */
    CompletableFuture<QuorumDiscovery.Outcome> discover(@Nullable String clusterId) throws IOException {
        MetadataDirectory.Content content = MetadataDirectory.recover(environment.metadataDisk());
        if (content != MetadataDirectory.Content.NONE && clusterId == null) {
            throw new ConfigException(environment.metadataDisk().describe("meta.properties")
                    + " is missing beside a metadata log: restore it, or join with empty directories");
        }
        if (content == MetadataDirectory.Content.QUORUM) {
            // Voters in the log take precedence over static ones.
            return CompletableFuture.completedFuture(
                    new QuorumDiscovery.Outcome(clusterId, QuorumDiscovery.Quorum.STATIC, false));
        }
        apis.onDiscovering(settings.nodeId(), clusterId);
        return new QuorumDiscovery(
                        settings,
                        environment.metadataLoop(),
                        network,
                        clusterId,
                        content == MetadataDirectory.Content.STANDALONE,
                        environment.onWait())
                .start();
    }
}
