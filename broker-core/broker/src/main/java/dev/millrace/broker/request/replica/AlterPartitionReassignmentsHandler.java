package dev.millrace.broker.request.replica;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashSet;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.jspecify.annotations.Nullable;

/**
 * Handles AlterPartitionReassignments (key 45). In a single-node cluster, the only valid target is the broker that
 * already has the partition, so valid requests succeed at once.
 */
record AlterPartitionReassignmentsHandler(BrokerContext context)
        implements AdminHandler<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
    }

    @Override
    public void handle(
            ApiRequest<AlterPartitionReassignmentsRequest> request,
            ResponseCallback<AlterPartitionReassignmentsResponseData> callback) {
        ClusterImage image = context.image();
        boolean mayResize = request.body().data().allowReplicationFactorChange();
        AlterPartitionReassignmentsResponseData response =
                new AlterPartitionReassignmentsResponseData().setAllowReplicationFactorChange(mayResize);
        for (ReassignableTopic topic : request.body().data().topics()) {
            ReassignableTopicResponse answer = new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition wanted : topic.partitions()) {
                ReassignablePartitionResponse result =
                        new ReassignablePartitionResponse().setPartitionIndex(wanted.partitionIndex());
                try {
                    check(image, image.topic(topic.name()), wanted, mayResize);
                    result.setErrorMessage(null);
                } catch (ApiException e) {
                    result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
                }
                answer.partitions().add(result);
            }
            response.responses().add(answer);
        }
        if (!response.responses().isEmpty()) {
            response.setErrorMessage(null);
        }
        callback.answer(response);
    }

    private static void check(
            ClusterImage image, @Nullable TopicImage topic, ReassignablePartition wanted, boolean mayResize) {
        PartitionImage partition = topic == null ? null : topic.partition(wanted.partitionIndex());
        if (topic == null || partition == null) {
            throw new UnknownTopicOrPartitionException(
                    topic == null
                            ? "The topic does not exist."
                            : topic.name() + " has no partition " + wanted.partitionIndex() + ".");
        }
        List<Integer> replicas = wanted.replicas();
        if (replicas == null) {
            throw new NoReassignmentInProgressException("No reassignment of the partition is in progress.");
        }
        if (replicas.isEmpty()) {
            throw new InvalidReplicaAssignmentException("A partition needs at least one replica.");
        }
        if (new HashSet<>(replicas).size() < replicas.size()) {
            throw new InvalidReplicaAssignmentException("The replicas " + replicas + " have duplicate brokers.");
        }
        for (int replica : replicas) {
            if (image.broker(replica) == null) {
                throw new InvalidReplicaAssignmentException(
                        "The replicas " + replicas + " include broker " + replica + ", which is not registered.");
            }
        }
        if (!mayResize && replicas.size() != partition.replicas().size()) {
            throw new InvalidReplicationFactorException(
                    "The replicas " + replicas + " change the replication factor; expected "
                            + partition.replicas().size() + " replica(s).");
        }
    }
}
