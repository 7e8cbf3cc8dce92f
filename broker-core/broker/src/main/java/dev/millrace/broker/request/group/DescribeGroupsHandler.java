package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.DescribeGroups;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles DescribeGroups (key 15), for groups of the classic protocol. */
record DescribeGroupsHandler(GroupContext groups)
        implements CheckingHandler<DescribeGroupsRequest, DescribeGroupsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeGroupsRequest> request,
            Rights rights,
            ResponseCallback<DescribeGroupsResponseData> callback) {
        Repeats.requireFew(request.body().data().groups().stream(), "groups");
        boolean withOperations = request.body().data().includeAuthorizedOperations();
        RequestedGroups requested = RequestedGroups.of(request.body().data().groups(), AclOperation.DESCRIBE, rights);
        groups.<DescribedGroup>submitByShard(
                requested.allowed(),
                (groupIds, open) -> new DescribeGroups(groupIds, request.version(), open),
                (groupIds, error) ->
                        DescribeGroupsRequest.getErrorDescribedGroupList(groupIds, Errors.forException(error)),
                answers -> callback.answer(response(answers, requested.refused(), rights, withOperations)));
    }

    private static DescribeGroupsResponseData response(
            List<DescribedGroup> answers, List<String> refused, Rights rights, boolean withOperations) {
        List<DescribedGroup> all = new ArrayList<>(
                DescribeGroupsRequest.getErrorDescribedGroupList(refused, Errors.GROUP_AUTHORIZATION_FAILED));
        all.addAll(answers);
        if (withOperations) {
            for (DescribedGroup group : all) {
                if (group.errorCode() == Errors.NONE.code()) {
                    group.setAuthorizedOperations(rights.operations(ResourceType.GROUP, group.groupId()));
                }
            }
        }
        return new DescribeGroupsResponseData().setGroups(all);
    }
}
