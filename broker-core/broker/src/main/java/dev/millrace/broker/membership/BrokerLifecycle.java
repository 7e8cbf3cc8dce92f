package dev.millrace.broker.membership;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.peer.BrokerSession;
import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a broker and sends its heartbeats (KIP-631). Metadata loop only.
 *
 * <pre>
 * registering ─▶ fenced, opening its logs ─▶ active ─▶ handing over its partitions ─▶ stopped
 *      ▲──── another registration with its id ───┘
 * </pre>
 */
public final class BrokerLifecycle implements ImageSubscriber {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLifecycle.class);

    /** The interval while the broker waits for a change of its state. */
    private static final long EAGER_INTERVAL_MS = 100;

    private static final long HANDOVER_MS_MAX = 15_000;
    private static final Set<Errors> FATAL = Set.of(
            Errors.INCONSISTENT_CLUSTER_ID,
            Errors.UNSUPPORTED_VERSION,
            Errors.INVALID_REGISTRATION,
            Errors.CLUSTER_AUTHORIZATION_FAILED);

    private final MembershipContext context;
    private final Loop loop;
    private final BrokerSession session;
    private final DirectoryAssignments directories;
    private final WaitLog waits;
    private final CompletableFuture<Void> active = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private @Nullable Deadline duplicateDeadline;
    private @Nullable Deadline handoverDeadline;
    private boolean serving;

    /** Null while a request is under way, or is about to be repeated. */
    private Loop.@Nullable Timer nextHeartbeat;

    /** The cordoned directories in the last heartbeat. */
    private List<Uuid> reportedCordons = List.of();

    public BrokerLifecycle(MembershipContext context, BrokerSession session, Partitions partitions) {
        this.context = context;
        this.loop = context.loop();
        this.session = session;
        this.directories = new DirectoryAssignments(context, session, partitions);
        this.waits = new WaitLog(loop, context.onWait());
    }

    /** Completes when clients can see the broker. Any thread. */
    public CompletableFuture<Void> active() {
        return active;
    }

    /** @param previousEpoch the broker epoch of the previous run if that has flushed all logs, else {@link BrokerSession#NO_EPOCH} */
    public void register(long previousEpoch) {
        this.<BrokerRegistrationResponse>send(
                context.identity().brokerRegistration(context.nodeId(), previousEpoch),
                response -> onRegistration(response.data(), previousEpoch),
                error -> retryRegistration(error.getMessage(), previousEpoch));
    }

    private void onRegistration(BrokerRegistrationResponseData response, long previousEpoch) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            session.onRegistered(response.brokerEpoch());
            heartbeat();
        } else if (FATAL.contains(error)) {
            fail("the controller refuses this broker with " + error + ". See the controller's log for the cause");
        } else if (error != Errors.DUPLICATE_BROKER_REGISTRATION) {
            retryRegistration(error.message(), previousEpoch);
        } else if (serving) {
            fail("another process has taken its id. Restart this broker with a node.id of its own");
        } else if (duplicateDeadline != null && duplicateDeadline.hasPassed(loop.nowMs())) {
            fail("another running broker has this id. Give each node its own node.id");
        } else {
            duplicateDeadline = Objects.requireNonNullElse(
                    duplicateDeadline,
                    Deadline.after(loop.nowMs(), context.settings().registrationTimeoutMs()));
            retryRegistration(
                    "Another process with node.id=" + context.nodeId() + " still has a session.", previousEpoch);
        }
    }

    private void retryRegistration(@Nullable String cause, long previousEpoch) {
        waits.waiting("register this broker", cause);
        loop.scheduleIn(EAGER_INTERVAL_MS, () -> register(previousEpoch));
    }

    /** The logs are open and the listeners accept requests, so the broker can be unfenced. */
    public void onServing() {
        serving = true;
    }

    /** Subscribe after the {@link Partitions}, which find the cordoned directories in the image. */
    @Override
    public void onImage(ImageChange change, Runnable ready) {
        reportChangedCordons();
        ready.run();
    }

    /** Until the controller learns of a cordon, it places new partitions on this broker. */
    private void reportChangedCordons() {
        if (nextHeartbeat != null && !reportedCordons.equals(directories.cordoned())) {
            nextHeartbeat.cancel();
            heartbeat();
        }
    }

    private void heartbeat() {
        nextHeartbeat = null;
        reportedCordons = directories.cordoned();
        if (stopped.isDone()) {
            return;
        }
        ClusterImage image = context.image().get();
        BrokerImage own = image.broker(context.nodeId());
        boolean registered = own != null && own.epoch() == session.epoch();
        if (own != null && own.epoch() > session.epoch()) {
            // A late request of a dead process has no session. The controller refuses this one if the other process
            // lives.
            LOG.warn("another process has registered with this broker's id, registering again node.id={}", own.id());
            register(BrokerSession.NO_EPOCH);
            return;
        }
        if (own == null && serving) {
            fail("this broker was unregistered. Restart it to register it again");
            return;
        }
        if (registered && image.liveBroker(context.nodeId()) != null) {
            active.complete(null);
        }
        if (serving) {
            directories.report();
        }
        BrokerHeartbeatRequestData request = new BrokerHeartbeatRequestData()
                .setBrokerId(context.nodeId())
                .setBrokerEpoch(session.epoch())
                .setCurrentMetadataOffset(image.version())
                .setWantFence(!directories.wereReported())
                .setWantShutDown(handoverDeadline != null)
                .setOfflineLogDirs(directories.offline())
                .setCordonedLogDirs(serving ? reportedCordons : null);
        this.<BrokerHeartbeatResponse>send(
                new BrokerHeartbeatRequest.Builder(request),
                response -> onHeartbeat(response.data()),
                this::onMissedHeartbeat);
    }

    private void onHeartbeat(BrokerHeartbeatResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            onMissedHeartbeat(Errors.forCode(response.errorCode()).exception());
            return;
        }
        session.onContact();
        waits.reset();
        if (response.shouldShutDown()) {
            stopped.complete(null);
        }
        nextHeartbeat = loop.scheduleIn(
                active.isDone() && handoverDeadline == null
                        ? context.settings().heartbeatIntervalMs()
                        : EAGER_INTERVAL_MS,
                this::heartbeat);
        reportChangedCordons();
    }

    private void onMissedHeartbeat(ApiException error) {
        waits.waiting("renew this broker's session", error.getMessage());
        loop.scheduleIn(EAGER_INTERVAL_MS, this::heartbeat);
    }

    /** Asks the controller to move this broker's leaderships. Completes when that is done or hopeless; heartbeats end then. */
    public CompletableFuture<Void> handOver() {
        if (!serving || !context.settings().controlledShutdown()) {
            stopped.complete(null);
        }
        handoverDeadline = Deadline.after(loop.nowMs(), HANDOVER_MS_MAX);
        watchHandover(handoverDeadline);
        return stopped;
    }

    private void watchHandover(Deadline deadline) {
        if (stopped.isDone()) {
            return;
        }
        if (session.isExpired() || deadline.hasPassed(loop.nowMs())) {
            LOG.warn("Stopping without a confirmed handover of the partitions: the controller has not agreed in time");
            stopped.complete(null);
        } else {
            loop.scheduleIn(EAGER_INTERVAL_MS, () -> watchHandover(deadline));
        }
    }

    private <R extends AbstractResponse> void send(
            AbstractRequest.Builder<?> request, Consumer<R> onResponse, Consumer<ApiException> onError) {
        if (!stopped.isDone()) {
            context.controller()
                    .send(request, context.settings().sessionTimeoutMs() / 2, ResponseCallback.of(onResponse, onError));
        }
    }

    private void fail(String cause) {
        stopped.complete(null);
        context.onFailure().accept("node.id=" + context.nodeId() + ": " + cause);
    }
}
