package dev.millrace.broker.request.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.AccessPolicy;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.Rights;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.junit.jupiter.api.Test;

class ControllerRulesTest {

    @Test
    void asks_for_the_rights_of_kafkas_controller() {
        Map<AclOperation, List<ApiKeys>> needed = new EnumMap<>(AclOperation.class);
        Set<ApiKeys> byResource = Set.of(
                ApiKeys.CREATE_TOPICS,
                ApiKeys.DELETE_TOPICS,
                ApiKeys.CREATE_PARTITIONS,
                ApiKeys.ALTER_CONFIGS,
                ApiKeys.INCREMENTAL_ALTER_CONFIGS);

        for (ApiHandler<?, ?> handler : new ControllerApis(() -> ClusterImage.empty("cluster")).handlers()) {
            if (!byResource.contains(handler.key())) {
                needed.computeIfAbsent(refusedFor(handler), operation -> new ArrayList<>())
                        .add(handler.key());
            }
        }

        assertThat(needed)
                .isEqualTo(Map.of(
                        AclOperation.CLUSTER_ACTION,
                                List.of(
                                        ApiKeys.FETCH,
                                        ApiKeys.VOTE,
                                        ApiKeys.BEGIN_QUORUM_EPOCH,
                                        ApiKeys.END_QUORUM_EPOCH,
                                        ApiKeys.ALTER_PARTITION,
                                        ApiKeys.FETCH_SNAPSHOT,
                                        ApiKeys.BROKER_REGISTRATION,
                                        ApiKeys.BROKER_HEARTBEAT,
                                        ApiKeys.ALLOCATE_PRODUCER_IDS,
                                        ApiKeys.CONTROLLER_REGISTRATION,
                                        ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                                        ApiKeys.UPDATE_RAFT_VOTER),
                        AclOperation.ALTER,
                                List.of(
                                        ApiKeys.ELECT_LEADERS,
                                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                                        ApiKeys.UPDATE_FEATURES,
                                        ApiKeys.DESCRIBE_CLUSTER,
                                        ApiKeys.UNREGISTER_BROKER,
                                        ApiKeys.ADD_RAFT_VOTER,
                                        ApiKeys.REMOVE_RAFT_VOTER),
                        AclOperation.ALTER_CONFIGS, List.of(ApiKeys.ALTER_CLIENT_QUOTAS),
                        AclOperation.DESCRIBE, List.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, ApiKeys.DESCRIBE_QUORUM)));
    }

    /** Returns the operation on the cluster for whose lack the handler's rule refuses a request. */
    private static <Q extends AbstractRequest, R extends ApiMessage> AclOperation refusedFor(ApiHandler<Q, R> handler) {
        List<AclOperation> asked = new ArrayList<>();
        AccessPolicy nothing = new AccessPolicy() {
            @Override
            public boolean allows(AuthorizableRequestContext request, Action action) {
                asked.add(action.operation());
                return false;
            }

            @Override
            public boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
                return false;
            }
        };
        ApiRequest<Q> request = new ApiRequest<>(null, null, null);
        assertThatThrownBy(() -> handler.rule().enforce(request, Rights.of(nothing, request), null, handler::handle))
                .isInstanceOf(ClusterAuthorizationException.class);
        return asked.get(0);
    }
}
