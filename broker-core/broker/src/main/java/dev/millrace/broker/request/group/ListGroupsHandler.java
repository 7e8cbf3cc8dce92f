package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.shard.ListGroups;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ListGroupsRequest;

/** Handles ListGroups (key 16): lists the groups that this broker coordinates. */
final class ListGroupsHandler implements ApiHandler<ListGroupsRequest, ListGroupsResponseData> {

    private final GroupContext groups;

    ListGroupsHandler(GroupContext groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_GROUPS;
    }

    @Override
    public AccessRule<ListGroupsRequest, ListGroupsResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(ApiRequest<ListGroupsRequest> request, ResponseCallback<ListGroupsResponseData> callback) {
        ListGroupsRequestData body = request.body().data();
        ResponseCallback<List<List<ListedGroup>>> joined =
                new MappedCallback<>(callback, answers -> new ListGroupsResponseData()
                        .setGroups(answers.stream().flatMap(List::stream).toList()));
        groups.host().submitToAll(joined, open -> new ListGroups(body.statesFilter(), body.typesFilter(), open));
    }
}
