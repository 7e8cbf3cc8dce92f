package dev.millrace.broker.request.controller;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the handlers of the controller listener. Until {@link #start}, they tell other nodes that this one is looking for its cluster. Any thread. */
public final class ControllerApis {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerApis.class);
    private static final List<ApiKeys> RAFT = List.of(
            ApiKeys.FETCH,
            ApiKeys.FETCH_SNAPSHOT,
            ApiKeys.VOTE,
            ApiKeys.BEGIN_QUORUM_EPOCH,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER,
            ApiKeys.UPDATE_RAFT_VOTER);

    private interface Operation {
        CompletableFuture<? extends ApiMessage> run(ControllerCall call);
    }

    private final Map<ApiKeys, Operation> operations = new EnumMap<>(ApiKeys.class);
    private final Supplier<ClusterImage> image;
    private volatile @Nullable DescribeClusterResponseData undecided;
    private volatile @Nullable ControllerContext context;

    /** @param image supplies the topics for the access rules */
    public ControllerApis(Supplier<ClusterImage> image) {
        this.image = image;
        RAFT.forEach(key -> operations.put(key, NodeOperations::raft));
        operations.put(ApiKeys.DESCRIBE_CLUSTER, NodeOperations::describeCluster);
        operations.put(ApiKeys.BROKER_REGISTRATION, NodeOperations::registerBroker);
        operations.put(ApiKeys.BROKER_HEARTBEAT, NodeOperations::heartbeat);
        operations.put(ApiKeys.UNREGISTER_BROKER, NodeOperations::unregisterBroker);
        operations.put(ApiKeys.CONTROLLER_REGISTRATION, NodeOperations::registerController);
        operations.put(ApiKeys.CREATE_TOPICS, TopicOperations::create);
        operations.put(ApiKeys.CREATE_PARTITIONS, TopicOperations::createPartitions);
        operations.put(ApiKeys.DELETE_TOPICS, TopicOperations::delete);
        operations.put(ApiKeys.ALTER_CONFIGS, ConfigOperations::replace);
        operations.put(ApiKeys.INCREMENTAL_ALTER_CONFIGS, ConfigOperations::alter);
        operations.put(ApiKeys.ALTER_CLIENT_QUOTAS, ConfigOperations::alterQuotas);
        operations.put(ApiKeys.ALTER_PARTITION, call -> call.controller.alterPartition(call.context, call.data()));
        operations.put(
                ApiKeys.ALLOCATE_PRODUCER_IDS, call -> call.controller.allocateProducerIds(call.context, call.data()));
        operations.put(
                ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                call -> call.controller.assignReplicasToDirs(call.context, call.data()));
        operations.put(ApiKeys.ELECT_LEADERS, call -> call.controller.electLeaders(call.context, call.data()));
        operations.put(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, TopicOperations::reassign);
        operations.put(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                call -> call.controller.listPartitionReassignments(call.context, call.data()));
        operations.put(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                call -> call.controller.alterUserScramCredentials(call.context, call.data()));
        operations.put(ApiKeys.UPDATE_FEATURES, call -> call.controller.updateFeatures(call.context, call.data()));
    }

    public List<ApiHandler<?, ?>> handlers() {
        return operations.keySet().stream()
                .<ApiHandler<?, ?>>map(key -> new Handler(key, this, false))
                .toList();
    }

    /**
     * Returns the handlers for the requests in envelopes.
     *
     * @param shared handlers that work the same for forwarded and direct requests
     */
    public List<ApiHandler<?, ?>> forwardedHandlers(List<ApiHandler<?, ?>> shared) {
        return Stream.concat(operations.keySet().stream().map(key -> new Handler(key, this, true)), shared.stream())
                .filter(handler -> handler.key().forwardable)
                .toList();
    }

    /** @param forwarded the table of {@link #forwardedHandlers} */
    public ApiHandler<?, ?> envelopeHandler(ApiHandlers forwarded, PrincipalSerdes principals) {
        return new EnvelopeHandler(forwarded, principals, this::isActive);
    }

    private boolean isActive() {
        ControllerContext services = context;
        return services != null && services.host().isActive();
    }

    /**
     * Declares that this node has no quorum's log.
     *
     * @param clusterId from the node's directories; null if they are new
     */
    public void onDiscovering(int nodeId, @Nullable String clusterId) {
        undecided = new DescribeClusterResponseData()
                .setErrorCode(Errors.NOT_CONTROLLER.code())
                .setErrorMessage("This node has not joined a quorum yet.")
                .setControllerId(nodeId)
                .setClusterId(Objects.requireNonNullElse(clusterId, ""));
    }

    public void start(ControllerContext services) {
        context = services;
    }

    private record Handler(ApiKeys key, ControllerApis apis, boolean forwarded)
            implements ApiHandler<AbstractRequest, ApiMessage> {
        @Override
        public AccessRule<AbstractRequest, ApiMessage> rule() {
            return ControllerRules.of(key, apis.image);
        }

        @Override
        public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
            ControllerContext services = apis.context;
            DescribeClusterResponseData undecided = apis.undecided;
            if (services != null) {
                apis.run(new ControllerCall(services, request, forwarded)).whenComplete((response, error) -> {
                    if (error == null) {
                        callback.answer(response);
                    } else {
                        callback.fail(forClient(error));
                    }
                });
            } else if (key == ApiKeys.DESCRIBE_CLUSTER && undecided != null) {
                callback.answer(undecided);
            } else {
                callback.fail((RAFT.contains(key) || key == ApiKeys.DESCRIBE_CLUSTER
                                ? Errors.BROKER_NOT_AVAILABLE
                                : Errors.NOT_CONTROLLER)
                        .exception());
            }
        }
    }

    private CompletableFuture<ApiMessage> run(ControllerCall call) {
        Operation operation =
                Objects.requireNonNull(operations.get(call.request.header().apiKey()));
        return CompletableFuture.completedFuture(call)
                .thenCompose(started -> operation.run(started).thenApply(ApiMessage.class::cast));
    }

    private static ApiException forClient(Throwable error) {
        if (Errors.maybeUnwrapException(error) instanceof ApiException known) {
            return known;
        }
        LOG.error("controller request failed", error);
        return new UnknownServerException("The controller failed to handle the request", error);
    }
}
