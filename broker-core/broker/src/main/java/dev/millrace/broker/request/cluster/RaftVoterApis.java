package dev.millrace.broker.request.cluster;

import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.jspecify.annotations.Nullable;

/**
 * Handles AddRaftVoter and RemoveRaftVoter (keys 80 and 81). This node is the only voter of the metadata quorum: others
 * can't join, and it can't be removed.
 */
final class RaftVoterApis {

    private RaftVoterApis() {}

    static List<ApiHandler<?, ?>> handlers(BrokerContext context) {
        return List.of(new Add(context), new Remove(context));
    }

    private static boolean isOtherCluster(BrokerContext context, @Nullable String clusterId) {
        return clusterId != null && !clusterId.equals(context.image().clusterId());
    }

    private record Add(BrokerContext context) implements AdminHandler<AddRaftVoterRequest, AddRaftVoterResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.ADD_RAFT_VOTER;
        }

        @Override
        public void handle(
                ApiRequest<AddRaftVoterRequest> request, ResponseCallback<AddRaftVoterResponseData> callback) {
            AddRaftVoterRequestData wanted = request.body().data();
            AddRaftVoterResponseData response = new AddRaftVoterResponseData();
            if (isOtherCluster(context, wanted.clusterId())) {
                callback.answer(response.setErrorCode(Errors.INCONSISTENT_CLUSTER_ID.code())
                        .setErrorMessage("This is cluster " + context.image().clusterId() + "."));
            } else if (wanted.voterId() == context.nodeId()) {
                callback.answer(response.setErrorCode(Errors.DUPLICATE_VOTER.code())
                        .setErrorMessage("Node " + wanted.voterId() + " is already a voter."));
            } else {
                callback.answer(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                        .setErrorMessage("This is a single-node cluster: its quorum can't have more voters."));
            }
        }
    }

    private record Remove(BrokerContext context)
            implements AdminHandler<RemoveRaftVoterRequest, RemoveRaftVoterResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.REMOVE_RAFT_VOTER;
        }

        @Override
        public void handle(
                ApiRequest<RemoveRaftVoterRequest> request, ResponseCallback<RemoveRaftVoterResponseData> callback) {
            RemoveRaftVoterRequestData wanted = request.body().data();
            RemoveRaftVoterResponseData response = new RemoveRaftVoterResponseData();
            if (isOtherCluster(context, wanted.clusterId())) {
                callback.answer(response.setErrorCode(Errors.INCONSISTENT_CLUSTER_ID.code())
                        .setErrorMessage("This is cluster " + context.image().clusterId() + "."));
            } else if (wanted.voterId() != context.nodeId()) {
                callback.answer(response.setErrorCode(Errors.VOTER_NOT_FOUND.code())
                        .setErrorMessage("Node " + wanted.voterId() + " is not a voter."));
            } else {
                callback.answer(response.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("Node " + wanted.voterId() + " is the only voter: it can't be removed."));
            }
        }
    }
}
