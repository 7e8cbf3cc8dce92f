package dev.millrace.broker.request.config;

import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterConfigsRequest;

/**
 * Handles AlterConfigs (key 33), for older clients. Configs that the request does not name are reset to their defaults.
 */
record AlterConfigsHandler(BrokerContext context)
        implements AdminHandler<AlterConfigsRequest, AlterConfigsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_CONFIGS;
    }

    @Override
    public void handle(ApiRequest<AlterConfigsRequest> request, ResponseCallback<AlterConfigsResponseData> callback) {
        List<AlterConfigs.Alteration> alterations = new ArrayList<>();
        List<AlterConfigsResourceResponse> unknown = new ArrayList<>();
        for (AlterConfigsResource resource : request.body().data().resources()) {
            List<AlterConfigs.Change> changes = new ArrayList<>();
            for (AlterableConfig config : resource.configs()) {
                changes.add(new AlterConfigs.Change(config.name(), AlterConfigs.Operation.SET, config.value()));
            }
            ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
            if (type == ConfigResource.Type.UNKNOWN) {
                unknown.add(new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("Unknown resource type " + resource.resourceType() + "."));
            } else {
                alterations.add(
                        new AlterConfigs.Alteration(new ConfigResource(type, resource.resourceName()), true, changes));
            }
        }
        context.metadata()
                .submit(
                        new AlterConfigs(
                                alterations,
                                request.body().data().validateOnly(),
                                new MappedCallback<>(callback, outcomes -> {
                                    AlterConfigsResponseData response = response(outcomes);
                                    response.responses().addAll(unknown);
                                    return response;
                                })),
                        request);
    }

    private static AlterConfigsResponseData response(List<AlterConfigs.Outcome> outcomes) {
        AlterConfigsResponseData response = new AlterConfigsResponseData();
        for (AlterConfigs.Outcome outcome : outcomes) {
            AlterConfigsResourceResponse result = new AlterConfigsResourceResponse()
                    .setResourceType(outcome.resource().type().id())
                    .setResourceName(outcome.resource().name())
                    .setErrorMessage(null);
            if (outcome.error() != null) {
                result.setErrorCode(Errors.forException(outcome.error()).code())
                        .setErrorMessage(outcome.error().getMessage());
            }
            response.responses().add(result);
        }
        return response;
    }
}
