package dev.millrace.broker.request.replica;

import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ElectLeadersRequest;

/**
 * Handles ElectLeaders (key 43). In a single-node cluster every partition is led by its preferred and only replica, so
 * the result is always ELECTION_NOT_NEEDED. A request for all partitions omits such partitions.
 */
record ElectLeadersHandler(BrokerContext context)
        implements AdminHandler<ElectLeadersRequest, ElectLeadersResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.ELECT_LEADERS;
    }

    @Override
    public void handle(ApiRequest<ElectLeadersRequest> request, ResponseCallback<ElectLeadersResponseData> callback) {
        ElectLeadersRequestData wanted = request.body().data();
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        boolean known = wanted.electionType() == 0 || wanted.electionType() == 1;
        if (!known) {
            response.setErrorCode(Errors.INVALID_REQUEST.code());
        }
        if (wanted.topicPartitions() == null) {
            // A request for all partitions lists the topics, without the partitions that need no election.
            for (TopicImage topic : context.image().topics()) {
                response.replicaElectionResults().add(new ReplicaElectionResult().setTopic(topic.name()));
            }
        } else {
            for (TopicPartitions topic : wanted.topicPartitions()) {
                ReplicaElectionResult result = new ReplicaElectionResult().setTopic(topic.topic());
                TopicImage image = context.image().topic(topic.topic());
                for (int partition : topic.partitions()) {
                    Errors error = !known
                            ? Errors.INVALID_REQUEST
                            : image == null || image.partition(partition) == null
                                    ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                                    : Errors.ELECTION_NOT_NEEDED;
                    result.partitionResult()
                            .add(new PartitionResult()
                                    .setPartitionId(partition)
                                    .setErrorCode(error.code())
                                    .setErrorMessage(error.message()));
                }
                response.replicaElectionResults().add(result);
            }
        }
        callback.answer(response);
    }
}
