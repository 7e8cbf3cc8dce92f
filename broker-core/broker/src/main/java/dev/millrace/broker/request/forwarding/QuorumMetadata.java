package dev.millrace.broker.request.forwarding;

import dev.millrace.broker.metadata.ImagePublisher;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.command.AllocateProducerIds;
import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.command.MetadataCommand;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.metadata.image.ProducerIdBlock;
import dev.millrace.broker.peer.BrokerSession;
import dev.millrace.broker.peer.ControllerChannel;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;

/** The metadata of a broker in a cluster. Its commands become requests to the active controller. Any thread. */
public final class QuorumMetadata implements MetadataService {
    private static final int TIMEOUT_MS = 5_000;

    private final ImagePublisher images;
    private final ControllerChannel controller;
    private final Forwarder forwarder;
    private final BrokerSession session;
    private final ConfigForwarding configs;
    private final IntSupplier controllerEpoch;

    public QuorumMetadata(
            ImagePublisher images,
            ControllerChannel controller,
            BrokerSession session,
            ControllerSettings settings,
            IntSupplier controllerEpoch,
            PrincipalSerdes principals) {
        this.images = images;
        this.controller = controller;
        this.forwarder = new Forwarder(controller, images, principals);
        this.session = session;
        this.configs = new ConfigForwarding(forwarder, settings);
        this.controllerEpoch = controllerEpoch;
    }

    public Forwarder forwarder() {
        return forwarder;
    }

    @Override
    public ClusterImage image() {
        return images.image();
    }

    @Override
    public void subscribe(ImageSubscriber subscriber) {
        images.subscribe(subscriber);
    }

    @Override
    public int controllerEpoch() {
        return controllerEpoch.getAsInt();
    }

    @Override
    public void submit(MetadataCommand command) {
        submit(command, null);
    }

    @Override
    public void submit(MetadataCommand command, @Nullable AuthorizableRequestContext caller) {
        if (command instanceof CreateTopics create) {
            createMissing(create, caller);
        } else if (command instanceof AllocateProducerIds allocate) {
            allocate(allocate);
        } else if (command instanceof AlterConfigs alter) {
            configs.forward(alter, image(), caller);
        } else {
            throw new IllegalArgumentException("The Forwarder handles the request behind "
                    + command.getClass().getSimpleName());
        }
    }

    /** Creates topics for Metadata and FindCoordinator requests, which must be answered even without a controller. */
    private void createMissing(CreateTopics command, @Nullable AuthorizableRequestContext caller) {
        Consumer<ApiException> refuseAll = error -> command.callback()
                .answer(command.topics().stream()
                        .map(topic -> CreateTopics.Outcome.refused(topic.name(), error))
                        .toList());
        if (session.isExpired()) {
            refuseAll.accept(new NotControllerException("This broker can't reach the controller."));
            return;
        }
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (CreateTopics.NewTopic topic : command.topics()) {
            CreatableTopic wanted = new CreatableTopic()
                    .setName(topic.name())
                    .setNumPartitions(topic.partitions())
                    .setReplicationFactor(topic.replicationFactor());
            new TreeMap<>(topic.configs())
                    .forEach((name, value) -> wanted.configs()
                            .add(new CreatableTopicConfig().setName(name).setValue(value)));
            request.topics().add(wanted);
        }
        forwarder.send(
                new CreateTopicsRequest.Builder(request),
                caller,
                ResponseCallback.of(
                        response -> command.callback()
                                .answer(((CreateTopicsResponse) response)
                                        .data().topics().stream()
                                                .map(QuorumMetadata::outcome)
                                                .toList()),
                        refuseAll));
    }

    private static CreateTopics.Outcome outcome(CreateTopicsResponseData.CreatableTopicResult result) {
        Errors error = Errors.forCode(result.errorCode());
        return error == Errors.NONE
                ? new CreateTopics.Outcome(
                        result.name(),
                        result.topicId(),
                        result.numPartitions(),
                        result.replicationFactor(),
                        Map.of(),
                        null)
                : CreateTopics.Outcome.refused(result.name(), error.exception(result.errorMessage()));
    }

    private void allocate(AllocateProducerIds command) {
        var request = new AllocateProducerIdsRequestData()
                .setBrokerId(command.brokerId())
                .setBrokerEpoch(session.epoch());
        controller.<AllocateProducerIdsResponse>send(
                new AllocateProducerIdsRequest.Builder(request),
                TIMEOUT_MS,
                ResponseCallback.of(
                        response -> {
                            if (response.error() == Errors.NONE) {
                                command.callback()
                                        .answer(new ProducerIdBlock(
                                                response.data().producerIdStart(),
                                                response.data().producerIdLen()));
                            } else {
                                command.fail(response.error().exception());
                            }
                        },
                        command::fail));
    }
}
