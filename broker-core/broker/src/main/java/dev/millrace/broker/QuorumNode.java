package dev.millrace.broker;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.membership.ControllerAdmission;
import dev.millrace.broker.membership.DeadBrokerDetector;
import dev.millrace.broker.membership.MembershipContext;
import dev.millrace.broker.membership.NodeIdentity;
import dev.millrace.broker.membership.QuorumDiscovery;
import dev.millrace.broker.metadata.ImagePublisher;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.controller.Policies;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.metadata.quorum.kraft.ImageLoader;
import dev.millrace.broker.metadata.quorum.kraft.QuorumFounding;
import dev.millrace.broker.metadata.quorum.kraft.RaftEnvironment;
import dev.millrace.broker.metadata.quorum.kraft.RaftMember;
import dev.millrace.broker.metadata.quorum.kraft.RaftNode;
import dev.millrace.broker.metrics.ControllerSeries;
import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.QuorumSeries;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.controller.ControllerContext;
import dev.millrace.broker.request.controller.PartitionAdmission;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/** Assembles a node's part in the metadata quorum: its replica of the log, the images and, with that role, the controller. */
final class QuorumNode {
    final QuorumEntry entry;
    final RaftNode raft;
    final ImagePublisher images;
    final MembershipContext membership;

    private final ClientQuotas mutationQuotas;
    private final ImageLoader loader;
    private final PartitionAdmission admission;
    private final boolean listed;
    private final LongAdder uncleanElections = new LongAdder();
    private volatile @Nullable ControllerHost controller;

    /** Founds the quorum if necessary, and opens the log. Blocks on the disk. */
    QuorumNode(QuorumEntry entry, QuorumDiscovery.Outcome found, NodeIdentity identity) throws IOException {
        this.entry = entry;
        ClusterSettings settings = entry.settings;
        NodeEnvironment environment = entry.environment;
        Loop loop = environment.metadataLoop();
        RaftMember member = new RaftMember(
                identity.clusterId(), settings.nodeId(), identity.metadataDirectory(), identity.controllerEndpoints());
        if (found.quorum() == QuorumDiscovery.Quorum.NEW) {
            QuorumFounding.found(environment.metadataDisk(), member, loop);
        }
        // New members of a dynamic quorum must not take themselves for voters: they could elect each other.
        List<Node> staticVoters = found.quorum() == QuorumDiscovery.Quorum.STATIC
                ? settings.quorum().voters()
                : List.of();
        Random random = new Random(environment.randomIds().get().getLeastSignificantBits());
        raft = new RaftNode(
                settings.quorum(),
                member,
                staticVoters,
                new RaftEnvironment(
                        environment.newLoop().apply("quorum"),
                        environment.metadataDisk(),
                        entry.network,
                        random,
                        environment.onFailure()));
        images = new ImagePublisher(loop, identity.clusterId(), settings.nodeId(), identity.incarnation());
        membership = new MembershipContext(
                settings,
                identity,
                loop,
                new ControllerChannel(loop, entry.network, raft::leader),
                images::image,
                environment.onFailure(),
                environment.onWait());
        mutationQuotas = entry.config.quotas();
        loader = new ImageLoader(raft, settings.quorum(), loop, environment.diskPool(), this::onChange);
        admission = new PartitionAdmission(
                settings.nodeId(), identity.clusterId(), entry.config.controllerSettings(), loader::heapBytesOf);
        NodeAuthorizer authorizer = environment.authorizer();
        if (authorizer != null) {
            loader.whenCaughtUp(() -> authorizer.load(entry.image));
        }
        listed = found.listed()
                || identity.controllerEndpoints().stream()
                        .anyMatch(own -> settings.quorum().lists(settings.nodeId(), own));
    }

    private void onChange(ImageChange change, boolean fromSnapshot) {
        entry.image = change.after();
        NodeAuthorizer authorizer = entry.environment.authorizer();
        if (authorizer != null) {
            authorizer.onChange(change);
        }
        admission.onChange(change);
        mutationQuotas.set(change.after().clients().quotas());
        ControllerHost host = controller;
        if (host != null && host.isActive()) {
            uncleanElections.add(change.uncleanElections());
        }
        images.onChange(change, fromSnapshot);
    }

    void report(MetricSink sink) {
        QuorumSeries.report(raft, sink);
        ControllerHost host = controller;
        if (host != null) {
            ControllerSeries.report(host.isActive(), images.image(), uncleanElections.sum(), sink);
        }
    }

    /** Completes when a controller has been admitted to the quorum; at once without that role. */
    CompletableFuture<Void> start(Policies policies) {
        if (!entry.settings.controller()) {
            raft.start();
            return CompletableFuture.completedFuture(null);
        }
        ControllerSettings settings = entry.config.controllerSettings();
        ControllerHost host = new ControllerHost(raft, entry.settings, settings, policies, images::image);
        controller = host;
        NodeAuthorizer authorizer = entry.environment.authorizer();
        if (authorizer != null) {
            authorizer.storeIn(host, loader);
        }
        DeadBrokerDetector detector = new DeadBrokerDetector(membership, entry.network, host::isActive);
        raft.start();
        entry.apis.start(
                new ControllerContext(raft, host, loader, settings, admission, mutationQuotas, detector::onHeartbeat));
        detector.start();
        return new ControllerAdmission(
                        membership, listed || entry.settings.quorum().autoJoin())
                .start();
    }

    /** Ends the controller's thread. Call after {@link RaftNode#stop}. */
    void closeController() {
        if (controller != null) {
            controller.close();
        }
    }
}
