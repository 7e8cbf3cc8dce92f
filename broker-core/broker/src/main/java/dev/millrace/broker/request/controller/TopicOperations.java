package dev.millrace.broker.request.controller;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteTopicsRequest;

/** The controller's requests about topics. */
final class TopicOperations {
    private static final short INVALID = Errors.INVALID_REQUEST.code();
    private static final short NO_ROOM = Errors.POLICY_VIOLATION.code();
    private static final String REPEATED = "The topic appears more than once in the request.";
    private static final short KNOWS_DELETION_DISABLED = 3;

    private TopicOperations() {}

    static CompletableFuture<CreateTopicsResponseData> create(ControllerCall call) {
        CreateTopicsRequestData request = call.<CreateTopicsRequestData>data().duplicate();
        Entries<String, CreatableTopic> topics = Entries.of(request.topics(), CreatableTopic::name);
        Map<String, String> refused = new LinkedHashMap<>();
        topics.repeated().forEach(name -> refused.put(name, REPEATED));
        if (topics.unique().containsKey(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            refused.put(Topic.CLUSTER_METADATA_TOPIC_NAME, "This name is reserved for the metadata log.");
        }
        request.topics().removeIf(topic -> refused.containsKey(topic.name()));
        PartitionAdmission.Verdict verdict = call.services.admission().admitTopics(request.topics());
        request.topics().removeIf(topic -> verdict.refused.containsKey(topic.name()));
        return call.controller
                .createTopics(call.context, request, topics.unique().keySet(), call.forwarded)
                .whenComplete((response, error) -> release(call, verdict))
                .thenApply(response -> {
                    refused.forEach((name, cause) -> response.topics()
                            .add(new CreatableTopicResult()
                                    .setName(name)
                                    .setErrorCode(INVALID)
                                    .setErrorMessage(cause)));
                    verdict.refused.forEach((name, cause) -> response.topics()
                            .add(new CreatableTopicResult()
                                    .setName(name)
                                    .setErrorCode(NO_ROOM)
                                    .setErrorMessage(cause)));
                    return response.setThrottleTimeMs(call.throttleTimeMs());
                });
    }

    static CompletableFuture<CreatePartitionsResponseData> createPartitions(ControllerCall call) {
        CreatePartitionsRequestData request = call.data();
        Entries<String, CreatePartitionsTopic> topics = Entries.of(request.topics(), CreatePartitionsTopic::name);
        PartitionAdmission.Verdict verdict =
                call.services.admission().admitPartitions(topics.unique().values());
        List<CreatePartitionsTopic> admitted = topics.unique().values().stream()
                .filter(topic -> !verdict.refused.containsKey(topic.name()))
                .toList();
        return call.controller
                .createPartitions(call.context, admitted, request.validateOnly())
                .whenComplete((results, error) -> release(call, verdict))
                .thenApply(results -> {
                    CreatePartitionsResponseData response =
                            new CreatePartitionsResponseData().setThrottleTimeMs(call.throttleTimeMs());
                    topics.repeated()
                            .forEach(name -> response.results()
                                    .add(new CreatePartitionsTopicResult()
                                            .setName(name)
                                            .setErrorCode(INVALID)
                                            .setErrorMessage(REPEATED)));
                    verdict.refused.forEach((name, cause) -> response.results()
                            .add(new CreatePartitionsTopicResult()
                                    .setName(name)
                                    .setErrorCode(NO_ROOM)
                                    .setErrorMessage(cause)));
                    response.results().addAll(results);
                    return response;
                });
    }

    static CompletableFuture<AlterPartitionReassignmentsResponseData> reassign(ControllerCall call) {
        AlterPartitionReassignmentsRequestData request =
                call.<AlterPartitionReassignmentsRequestData>data().duplicate();
        PartitionAdmission.Verdict verdict = call.services.admission().admitMoves(request.topics());
        request.topics()
                .forEach(topic -> topic.partitions()
                        .removeIf(move -> verdict.refusedMoves.containsKey(
                                new TopicPartition(topic.name(), move.partitionIndex()))));
        return call.controller
                .alterPartitionReassignments(call.context, request)
                .whenComplete((response, error) -> release(call, verdict))
                .thenApply(response -> {
                    // The controller answers for each topic of the request, also for one without partitions.
                    Map<String, ReassignableTopicResponse> topics = new HashMap<>();
                    response.responses().forEach(topic -> topics.put(topic.name(), topic));
                    verdict.refusedMoves.forEach(
                            (partition, cause) -> Objects.requireNonNull(topics.get(partition.topic()))
                                    .partitions()
                                    .add(new ReassignablePartitionResponse()
                                            .setPartitionIndex(partition.partition())
                                            .setErrorCode(NO_ROOM)
                                            .setErrorMessage(cause)));
                    return response;
                });
    }

    private static void release(ControllerCall call, PartitionAdmission.Verdict verdict) {
        call.services
                .images()
                .whenCommittedIsLoaded()
                .thenRun(() -> call.services.admission().release(verdict));
    }

    static CompletableFuture<DeleteTopicsResponseData> delete(ControllerCall call) {
        if (!call.services.settings().deleteTopicEnable()) {
            throw (call.request.version() < KNOWS_DELETION_DISABLED
                            ? Errors.INVALID_REQUEST
                            : Errors.TOPIC_DELETION_DISABLED)
                    .exception("delete.topic.enable is false.");
        }
        return call.controller.findAllTopicIds(call.context).thenCompose(ids -> {
            Map<Uuid, String> names =
                    ids.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
            List<DeleteTopicState> requested = ((DeleteTopicsRequest) call.request.body()).topics();
            Set<DeleteTopicState> references = new HashSet<>(requested);
            Entries<DeletableTopicResult, DeleteTopicState> topics =
                    Entries.of(requested, topic -> resolve(topic, ids, names));
            List<Uuid> existing = topics.unique().keySet().stream()
                    .filter(topic -> topic.errorCode() == Errors.NONE.code())
                    .map(DeletableTopicResult::topicId)
                    .toList();
            return call.controller.deleteTopics(call.context, existing).thenApply(errors -> {
                DeleteTopicsResponseData response =
                        new DeleteTopicsResponseData().setThrottleTimeMs(call.throttleTimeMs());
                topics.repeated()
                        .forEach(topic -> response.responses()
                                .add(asRequested(topic, references)
                                        .setErrorCode(INVALID)
                                        .setErrorMessage(REPEATED)));
                for (DeletableTopicResult topic : topics.unique().keySet()) {
                    ApiError error = topic.errorCode() == Errors.NONE.code() ? errors.get(topic.topicId()) : null;
                    response.responses()
                            .add(
                                    error == null
                                            ? topic
                                            : topic.duplicate()
                                                    .setErrorCode(error.error().code())
                                                    .setErrorMessage(error.message()));
                }
                return response;
            });
        });
    }

    /** Returns a copy without the name or the id, if the request did not give it. */
    private static DeletableTopicResult asRequested(DeletableTopicResult topic, Set<DeleteTopicState> references) {
        DeletableTopicResult copy = topic.duplicate();
        if (topic.errorCode() == Errors.NONE.code()) {
            if (!references.contains(new DeleteTopicState().setName(topic.name()))) {
                copy.setName(null);
            } else if (!references.contains(new DeleteTopicState().setName(null).setTopicId(topic.topicId()))) {
                copy.setTopicId(Uuid.ZERO_UUID);
            }
        }
        return copy;
    }

    /** Returns the result with both name and id, or with an error. */
    private static DeletableTopicResult resolve(
            DeleteTopicState topic, Map<String, Uuid> ids, Map<Uuid, String> names) {
        DeletableTopicResult result =
                new DeletableTopicResult().setName(topic.name()).setTopicId(topic.topicId());
        boolean byName = topic.name() != null;
        if (byName != topic.topicId().equals(Uuid.ZERO_UUID)) {
            return result.setErrorCode(INVALID).setErrorMessage("Give either the name or the id of a topic.");
        }
        Uuid id = byName ? ids.get(topic.name()) : topic.topicId();
        Errors unknown = byName ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.UNKNOWN_TOPIC_ID;
        return names.containsKey(id)
                ? result.setTopicId(id).setName(names.get(id))
                : result.setErrorCode(unknown.code()).setErrorMessage(unknown.message());
    }
}
