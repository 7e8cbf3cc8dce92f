package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.shard.DeleteGroups;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteGroupsRequest;

/** Handles DeleteGroups (key 42). */
final class DeleteGroupsHandler implements CheckingHandler<DeleteGroupsRequest, DeleteGroupsResponseData> {

    private final GroupContext groups;

    DeleteGroupsHandler(GroupContext groups) {
        this.groups = groups;
    }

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
        Map<Integer, List<String>> byPartition = GroupsByPartition.of(groups.host(), requested.allowed());
        ResponseCollector<List<DeletableGroupResult>> gathering = new ResponseCollector<>(
                byPartition.size(), answers -> callback.answer(response(answers, requested.refused())));
        int part = 0;
        for (Map.Entry<Integer, List<String>> entry : byPartition.entrySet()) {
            List<String> groupIds = entry.getValue();
            ResponseCallback<List<DeletableGroupResult>> deleted =
                    gathering.part(part++, error -> failed(groupIds, error));
            groups.host()
                    .submit(entry.getKey(), deleted, open -> new DeleteGroups(new LinkedHashSet<>(groupIds), open));
        }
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

    private static DeleteGroupsResponseData response(List<List<DeletableGroupResult>> answers, List<String> refused) {
        DeletableGroupResultCollection results = new DeletableGroupResultCollection();
        answers.forEach(results::addAll);
        results.addAll(failed(refused, Errors.GROUP_AUTHORIZATION_FAILED.exception()));
        return new DeleteGroupsResponseData().setResults(results);
    }
}
