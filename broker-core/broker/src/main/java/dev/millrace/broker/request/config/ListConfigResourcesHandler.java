package dev.millrace.broker.request.config;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListConfigResourcesRequest;

/** Handles ListConfigResources (key 74, KIP-1142): lists the resources that can have configs. */
record ListConfigResourcesHandler(BrokerContext context)
        implements ApiHandler<ListConfigResourcesRequest, ListConfigResourcesResponseData> {

    private static final Set<Byte> KNOWN_TYPES = Set.of(
            ConfigResource.Type.TOPIC.id(),
            ConfigResource.Type.BROKER.id(),
            ConfigResource.Type.BROKER_LOGGER.id(),
            ConfigResource.Type.CLIENT_METRICS.id(),
            ConfigResource.Type.GROUP.id());

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_CONFIG_RESOURCES;
    }

    @Override
    public AccessRule<ListConfigResourcesRequest, ListConfigResourcesResponseData> rule() {
        return AccessRule.cluster(AclOperation.DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(
            ApiRequest<ListConfigResourcesRequest> request,
            ResponseCallback<ListConfigResourcesResponseData> callback) {
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        Set<Byte> wanted = new TreeSet<>(request.body().data().resourceTypes());
        if (request.version() == 0) {
            // Version 0 lists client metrics only.
            wanted = Set.of(ConfigResource.Type.CLIENT_METRICS.id());
        } else if (wanted.isEmpty()) {
            wanted = KNOWN_TYPES;
        }
        if (!KNOWN_TYPES.containsAll(wanted)) {
            callback.answer(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
            return;
        }
        for (byte type : wanted) {
            for (String name : names(ConfigResource.Type.forId(type), context.image())) {
                response.configResources()
                        .add(new ListConfigResourcesResponseData.ConfigResource()
                                .setResourceType(type)
                                .setResourceName(name));
            }
        }
        callback.answer(response);
    }

    private static List<String> names(ConfigResource.Type type, ClusterImage image) {
        List<String> names = new ArrayList<>();
        switch (type) {
            case TOPIC -> image.topics().stream().map(TopicImage::name).forEach(names::add);
            case BROKER ->
                image.brokers().stream()
                        .map(BrokerImage::id)
                        .map(String::valueOf)
                        .forEach(names::add);
            case BROKER_LOGGER ->
                image.brokers().stream()
                        .map(BrokerImage::id)
                        .map(String::valueOf)
                        .forEach(names::add);
            default -> names.addAll(image.configured(type));
        }
        return names;
    }
}
