package dev.millrace.broker.request.replica;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;

/** Handles ListPartitionReassignments (key 46). In a single-node cluster no reassignment is ever in progress. */
final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_PARTITION_REASSIGNMENTS;
    }

    @Override
    public AccessRule<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponseData> rule() {
        return AccessRule.cluster(AclOperation.DESCRIBE);
    }

    @Override
    public void handle(
            ApiRequest<ListPartitionReassignmentsRequest> request,
            ResponseCallback<ListPartitionReassignmentsResponseData> callback) {
        callback.answer(new ListPartitionReassignmentsResponseData().setErrorMessage(null));
    }
}
