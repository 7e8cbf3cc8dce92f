package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.shard.DeleteGroups;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteGroupsRequest;

/** Handles DeleteGroups (key 42). */
record DeleteGroupsHandler(GroupContext groups)
        implements CheckingHandler<DeleteGroupsRequest, DeleteGroupsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_GROUPS;
    }

    @Override
    public void handle(
            ApiRequest<DeleteGroupsRequest> request,
            Rights rights,
            ResponseCallback<DeleteGroupsResponseData> callback) {
        RequestedGroups requested = RequestedGroups.of(
                new LinkedHashSet<>(request.body().data().groupsNames()), AclOperation.DELETE, rights);
        groups.submitByShard(
                requested.allowed(),
                (groupIds, open) -> new DeleteGroups(new LinkedHashSet<>(groupIds), open),
                DeleteGroupsHandler::failed,
                answers -> callback.answer(response(answers, requested.refused())));
    }

    private static List<DeletableGroupResult> failed(List<String> groupIds, ApiException error) {
        List<DeletableGroupResult> results = new ArrayList<>();
        for (String groupId : groupIds) {
            results.add(new DeletableGroupResult()
                    .setGroupId(groupId)
                    .setErrorCode(Errors.forException(error).code()));
        }
        return results;
    }

    private static DeleteGroupsResponseData response(List<DeletableGroupResult> answers, List<String> refused) {
        DeletableGroupResultCollection results = new DeletableGroupResultCollection();
        results.addAll(answers);
        results.addAll(failed(refused, Errors.GROUP_AUTHORIZATION_FAILED.exception()));
        return new DeleteGroupsResponseData().setResults(results);
    }
}
