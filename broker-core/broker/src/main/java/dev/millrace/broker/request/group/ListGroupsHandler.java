package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.shard.ListGroups;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles ListGroups (key 16): lists the groups that this broker coordinates. */
record ListGroupsHandler(GroupContext groups) implements CheckingHandler<ListGroupsRequest, ListGroupsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_GROUPS;
    }

    @Override
    public void handle(
            ApiRequest<ListGroupsRequest> request, Rights rights, ResponseCallback<ListGroupsResponseData> callback) {
        ListGroupsRequestData body = request.body().data();
        boolean seesAll = rights.allowsOnClusterQuietly(AclOperation.DESCRIBE);
        Predicate<ListedGroup> visible =
                group -> seesAll || rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId());
        ResponseCallback<List<List<ListedGroup>>> joined = new MappedCallback<>(
                callback,
                answers -> new ListGroupsResponseData()
                        .setGroups(answers.stream()
                                .flatMap(List::stream)
                                .filter(visible)
                                .toList()));
        groups.host().submitToAll(joined, open -> new ListGroups(body.statesFilter(), body.typesFilter(), open));
    }
}
