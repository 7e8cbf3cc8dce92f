package dev.millrace.broker;

import dev.millrace.broker.cluster.world.Machine;
import dev.millrace.broker.cluster.world.Route;
import dev.millrace.broker.cluster.world.VirtualListener;
import dev.millrace.broker.cluster.world.VirtualProcess;
import dev.millrace.broker.membership.NodeIdentity;
import dev.millrace.broker.membership.QuorumDiscovery;
import dev.millrace.broker.metadata.controller.Policies;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Starts and stops the real parts of a node on a simulated machine, in the order of {@link Broker} but without blocking. */
public final class NodeAssembly {
    private static final int PARTITION_LOOPS = 2;

    private final BrokerConfig config;
    private final Machine machine;
    private final VirtualProcess process;
    private final Loop main;
    private final QuorumEntry entry;
    private final Endpoint brokerEndpoint;
    private final List<Endpoint> controllerEndpoints;
    private final VirtualListener listener;
    private QuorumNode node;
    private ClusterBroker broker;
    private boolean ready;

    public NodeAssembly(BrokerConfig config, Machine machine, PeerNetwork network) {
        this.config = config;
        this.machine = machine;
        this.process = machine.process();
        this.main = process.newLoop();
        NodeEnvironment environment = new NodeEnvironment(
                name -> name.startsWith("partition") ? machine.newPartitionLoop() : process.newLoop(),
                PARTITION_LOOPS,
                process.newLoop(),
                process.newPool(),
                machine.disk(),
                List.of(machine.disk()),
                Uuid::randomUuid,
                message -> process.fail(message, null),
                line -> {},
                null);
        this.entry = new QuorumEntry(config, environment, network);
        this.brokerEndpoint = endpoint("PLAINTEXT", Route.BROKER_PORT);
        this.controllerEndpoints =
                entry.settings.controller() ? List.of(endpoint("CONTROLLER", Route.CONTROLLER_PORT)) : List.of();
        this.listener = machine.bind(brokerEndpoint);
    }

    private Endpoint endpoint(String name, int port) {
        return new Endpoint(name, SecurityProtocol.PLAINTEXT, Route.hostName(machine.id()), port);
    }

    public void start() {
        controllerEndpoints.forEach(endpoint -> machine.bind(endpoint).serve(entry.controllerHandlers()));
        main.execute(() -> after(discover().thenComposeAsync(this::join, main), () -> ready = true));
    }

    private CompletableFuture<QuorumDiscovery.Outcome> discover() {
        try {
            return entry.discover(machine.clusterId());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> join(QuorumDiscovery.Outcome found) {
        machine.claimFor(found.clusterId() == null ? Uuid.randomUuid().toString() : found.clusterId());
        NodeIdentity identity = new NodeIdentity(
                machine.clusterId(),
                Uuid.randomUuid(),
                machine.directoryId(),
                Map.of(machine.disk().describe(""), machine.directoryId()),
                null,
                List.of(brokerEndpoint),
                controllerEndpoints,
                Long.MAX_VALUE);
        try {
            node = new QuorumNode(entry, found, identity);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        broker = new ClusterBroker(node, entry.network, entry.config.controllerSettings());
        ApiHandlers handlers = broker.handlers(config.quotas(), new MetricsReporters(config));
        CompletableFuture<Void> active =
                broker.start(CompletableFuture.completedFuture(null), () -> listener.serve(handlers));
        return CompletableFuture.allOf(node.start(Policies.NONE), active);
    }

    /** Call only while the node is ready. */
    public void stop(Runnable then) {
        ready = false;
        after(
                broker.handOver()
                        .thenRunAsync(listener::close, main)
                        .thenComposeAsync(drained -> broker.close(), main)
                        .thenComposeAsync(closed -> node.raft.stop(), main),
                then);
    }

    private void after(CompletableFuture<Void> step, Runnable then) {
        step.whenComplete(
                (done, error) -> main.execute(error == null ? then : () -> process.fail(error.toString(), error)));
    }

    public boolean isReady() {
        return ready;
    }

    public ClusterImage image() {
        return entry.image;
    }

    public Collection<Partition> partitions() {
        return broker == null ? List.of() : broker.services.partitions.all();
    }
}
