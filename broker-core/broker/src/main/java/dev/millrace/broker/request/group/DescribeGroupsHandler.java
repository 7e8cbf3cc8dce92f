package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.classic.DescribeGroups;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.ResponseCollector;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles DescribeGroups (key 15), for groups of the classic protocol. */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequest, DescribeGroupsResponseData> {

    private final GroupContext groups;

    DescribeGroupsHandler(GroupContext groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public AccessRule<DescribeGroupsRequest, DescribeGroupsResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            ApiRequest<DescribeGroupsRequest> request, ResponseCallback<DescribeGroupsResponseData> callback) {
        boolean withOperations = request.body().data().includeAuthorizedOperations();
        Map<Integer, List<String>> byPartition =
                GroupsByPartition.ofEach(groups.host(), request.body().data().groups());
        ResponseCollector<List<DescribedGroup>> gathering = new ResponseCollector<>(
                byPartition.size(), answers -> callback.answer(response(answers, withOperations)));
        int part = 0;
        for (Map.Entry<Integer, List<String>> entry : byPartition.entrySet()) {
            List<String> groupIds = entry.getValue();
            ResponseCallback<List<DescribedGroup>> described = gathering.part(
                    part++,
                    error -> DescribeGroupsRequest.getErrorDescribedGroupList(groupIds, Errors.forException(error)));
            groups.host()
                    .submit(entry.getKey(), described, open -> new DescribeGroups(groupIds, request.version(), open));
        }
    }

    private static DescribeGroupsResponseData response(List<List<DescribedGroup>> answers, boolean withOperations) {
        List<DescribedGroup> all = new ArrayList<>();
        answers.forEach(all::addAll);
        if (withOperations) {
            for (DescribedGroup group : all) {
                if (group.errorCode() == Errors.NONE.code()) {
                    group.setAuthorizedOperations(Rights.ALL.operations(ResourceType.GROUP, ""));
                }
            }
        }
        return new DescribeGroupsResponseData().setGroups(all);
    }
}
