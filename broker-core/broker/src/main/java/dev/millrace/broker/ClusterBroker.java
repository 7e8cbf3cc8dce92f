package dev.millrace.broker;

import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.membership.BrokerLifecycle;
import dev.millrace.broker.membership.CleanShutdownMarker;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.peer.BrokerSession;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.replication.Replication;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.forwarding.QuorumMetadata;
import dev.millrace.broker.request.telemetry.TelemetryReceivers;
import dev.millrace.broker.statemachine.Loop;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Assembles the broker role of a node in a cluster. Its methods are listed in the order of a broker's life. */
final class ClusterBroker {
    final BrokerServices services;

    private final QuorumNode node;
    private final NodeEnvironment environment;
    private final Loop loop;
    private final BrokerSession session;
    private final QuorumMetadata metadata;
    private final Replication replication;
    private final BrokerLifecycle lifecycle;

    /**
     * Call before the node starts. Blocks on the disks.
     *
     * @param network reaches the other brokers
     * @param checks for changes of configs, before they go to the controller
     */
    ClusterBroker(QuorumNode node, PeerNetwork network, ControllerSettings checks) {
        this.node = node;
        this.environment = node.entry.environment;
        this.loop = environment.metadataLoop();
        ClusterSettings settings = node.entry.settings;
        ControllerChannel controller = node.membership.controller();
        BrokerChannel brokers = new BrokerChannel(network, node.images::image, settings.interBrokerListener());
        session = new BrokerSession(loop::nowMs, settings.sessionTimeoutMs());
        metadata =
                new QuorumMetadata(node.images, controller, session, checks, node.raft::epoch, node.entry.principals);
        services = new BrokerServices(node.entry.config, environment, metadata, brokers);
        replication = new Replication(
                settings,
                environment.newLoop().apply("replication"),
                brokers,
                controller,
                session,
                services.partitions);
        services.partitions.join(replication, node.images.removedReplicas());
        metadata.subscribe(replication);
        lifecycle = new BrokerLifecycle(node.membership, session, services.partitions);
        metadata.subscribe(lifecycle);
    }

    ApiHandlers handlers(ClientQuotas quotas, TelemetryReceivers telemetry) {
        List<ApiHandler<?, ?>> handlers =
                services.handlers(node.membership.identity().metadataDirectory(), quotas, telemetry);
        handlers.replaceAll(metadata.forwarder()::replace);
        return new ApiHandlers(handlers, new FinalizedFeatures(metadata::image), environment.authorizer());
    }

    /**
     * Registers the broker and opens its logs. Completes when clients can see it. Blocks on the disks.
     *
     * @param authorized completes when the authorizer is ready for clients
     * @param serve admits requests; runs on the metadata loop
     */
    CompletableFuture<Void> start(CompletableFuture<Void> authorized, Runnable serve) {

        long previousEpoch = CleanShutdownMarker.read(environment.logDirs());
        services.partitions.start();
        CompletableFuture<Void> active = CompletableFuture.allOf(
                        node.images.firstApplied(), authorized.thenRunAsync(() -> {}, loop))
                .thenCompose(opened -> {
                    replication.onLogsOpened(environment.diskPool());
                    serve.run();
                    lifecycle.onServing();
                    return lifecycle.active();
                });
        loop.execute(() -> lifecycle.register(previousEpoch));
        return active;
    }

    /** Moves the leaderships to other brokers, while requests are still served. */
    CompletableFuture<Void> handOver() {
        return CompletableFuture.supplyAsync(lifecycle::handOver, loop).thenCompose(done -> done);
    }

    /** Stops replication, and flushes and closes the logs. */
    CompletableFuture<Void> close() {
        return CompletableFuture.runAsync(node.images::stop, loop)
                .thenRunAsync(replication::stop, environment.diskPool())
                .thenCompose(stopped -> services.close())
                .thenRunAsync(this::markClean, environment.diskPool());
    }

    private void markClean() {
        if (node.images.firstApplied().isDone() && services.partitions.closedCleanly()) {
            CleanShutdownMarker.write(environment.logDirs(), session.epoch());
        }
    }
}
