package dev.millrace.broker.membership;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.peer.ConnectionRefusedException;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the active controller fence a dead broker before its session expires. A broker counts as dead if its heartbeat is late and its port, which
 * has answered before, refuses connections. A mistake costs only an election: the next heartbeat unfences the broker. Metadata loop only.
 */
public final class DeadBrokerDetector {
    private static final Logger LOG = LoggerFactory.getLogger(DeadBrokerDetector.class);
    private static final long INTERVAL_MS = 200;
    private static final long TIMEOUT_MS = 2_000;

    private final MembershipContext context;
    private final PeerNetwork network;
    private final BooleanSupplier active;
    private final Map<Integer, Long> heartbeatAtMs = new ConcurrentHashMap<>();
    private final Map<Integer, Long> reachedEpochs = new HashMap<>();
    private final Map<Integer, Long> nextProbeAtMs = new HashMap<>();

    /** @param active whether this node is the active controller */
    public DeadBrokerDetector(MembershipContext context, PeerNetwork network, BooleanSupplier active) {
        this.context = context;
        this.network = network;
        this.active = active;
    }

    /** Any thread. */
    public void onHeartbeat(int broker) {
        heartbeatAtMs.put(broker, context.loop().nowMs());
    }

    /** Any thread. */
    public void start() {
        context.loop().scheduleIn(INTERVAL_MS, () -> {
            context.image().get().brokers().stream().filter(this::needsProbe).forEach(this::probe);
            start();
        });
    }

    private boolean needsProbe(BrokerImage broker) {
        return !broker.isFenced()
                && context.loop().nowMs() >= nextProbeAtMs.getOrDefault(broker.id(), 0L)
                && (!wasReached(broker) || isLate(broker));
    }

    private boolean wasReached(BrokerImage broker) {
        return reachedEpochs.getOrDefault(broker.id(), -1L) == broker.epoch();
    }

    private boolean isLate(BrokerImage broker) {
        return active.getAsBoolean()
                && context.loop().nowMs() - heartbeatAtMs.getOrDefault(broker.id(), 0L)
                        > context.settings().heartbeatIntervalMs() + INTERVAL_MS;
    }

    private void probe(BrokerImage broker) {
        Node address =
                context.image().get().address(broker.id(), context.settings().interBrokerListener());
        if (address == null) {
            return;
        }
        nextProbeAtMs.put(broker.id(), context.loop().nowMs() + TIMEOUT_MS);
        network.probe(
                address,
                TIMEOUT_MS,
                ResponseCallback.on(
                        context.loop(),
                        accepted -> {
                            reachedEpochs.put(broker.id(), broker.epoch());
                            nextProbeAtMs.remove(broker.id());
                        },
                        error -> onProbeFailed(broker, error)));
    }

    private void onProbeFailed(BrokerImage broker, ApiException error) {
        if (!wasReached(broker)) {
            return;
        }
        nextProbeAtMs.remove(broker.id());
        if (error instanceof ConnectionRefusedException && isLate(broker)) {
            LOG.warn("fencing a broker whose process has ended broker={}", broker.id());
            // Once only: each heartbeat in the broker's name prolongs its session.
            reachedEpochs.remove(broker.id());
            var fence = new BrokerHeartbeatRequestData()
                    .setBrokerId(broker.id())
                    .setBrokerEpoch(broker.epoch())
                    .setWantFence(true);
            context.controller()
                    .send(
                            new BrokerHeartbeatRequest.Builder(fence),
                            TIMEOUT_MS,
                            ResponseCallback.of(
                                    response ->
                                            LOG.debug("fencing answered broker={} response={}", broker.id(), response),
                                    failure -> LOG.info(
                                            "the broker stays until its session expires broker={} error={}",
                                            broker.id(),
                                            failure.getMessage())));
        }
    }
}
