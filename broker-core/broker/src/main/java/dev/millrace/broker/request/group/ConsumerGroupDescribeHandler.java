package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.consumer.DescribeConsumerGroups;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.resource.ResourceType;

/** Handles ConsumerGroupDescribe (key 69), for groups of the consumer protocol. */
record ConsumerGroupDescribeHandler(GroupContext groups)
        implements CheckingHandler<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public void handle(
            ApiRequest<ConsumerGroupDescribeRequest> request,
            Rights rights,
            ResponseCallback<ConsumerGroupDescribeResponseData> callback) {
        groups.requireConsumerProtocol();
        Repeats.requireFew(request.body().data().groupIds().stream(), "groups");
        boolean withOperations = request.body().data().includeAuthorizedOperations();
        RequestedGroups requested = RequestedGroups.of(request.body().data().groupIds(), AclOperation.DESCRIBE, rights);
        groups.submitByShard(
                requested.allowed(),
                DescribeConsumerGroups::new,
                ConsumerGroupDescribeHandler::failed,
                answers -> callback.answer(response(answers, requested.refused(), rights, withOperations)));
    }

    private static List<DescribedGroup> failed(List<String> groupIds, ApiException error) {
        List<DescribedGroup> failed = new ArrayList<>();
        for (String groupId : groupIds) {
            failed.add(new DescribedGroup()
                    .setGroupId(groupId)
                    .setErrorCode(Errors.forException(error).code())
                    .setErrorMessage(error.getMessage()));
        }
        return failed;
    }

    private static ConsumerGroupDescribeResponseData response(
            List<DescribedGroup> answers, List<String> refused, Rights rights, boolean withOperations) {
        ConsumerGroupDescribeResponseData response = new ConsumerGroupDescribeResponseData();
        response.groups().addAll(failed(refused, Errors.GROUP_AUTHORIZATION_FAILED.exception()));
        response.groups().addAll(answers);
        if (rights.areChecked()) {
            Predicate<String> describable = rights.permitted(AclOperation.DESCRIBE, ResourceType.TOPIC);
            response.groups().replaceAll(group -> assignedTopics(group).allMatch(describable) ? group : hidden(group));
        }
        if (withOperations) {
            for (DescribedGroup group : response.groups()) {
                if (group.errorCode() == Errors.NONE.code()) {
                    group.setAuthorizedOperations(rights.operations(ResourceType.GROUP, group.groupId()));
                }
            }
        }
        return response;
    }

    private static Stream<String> assignedTopics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(ConsumerGroupDescribeResponseData.TopicPartitions::topicName);
    }

    private static DescribedGroup hidden(DescribedGroup group) {
        return new DescribedGroup()
                .setGroupId(group.groupId())
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                .setErrorMessage("Describing this group needs DESCRIBE on all topics that it reads.");
    }
}
