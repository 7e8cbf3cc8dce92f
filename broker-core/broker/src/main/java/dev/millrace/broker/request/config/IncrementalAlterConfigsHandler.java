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
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;

/** Handles IncrementalAlterConfigs (key 44): sets and deletes configs, and adds and removes items of list configs. */
record IncrementalAlterConfigsHandler(BrokerContext context)
        implements AdminHandler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public void handle(
            ApiRequest<IncrementalAlterConfigsRequest> request,
            ResponseCallback<IncrementalAlterConfigsResponseData> callback) {
        List<AlterConfigs.Alteration> alterations = new ArrayList<>();
        List<AlterConfigs.Outcome> outcomes = new ArrayList<>();
        List<AlterConfigsResourceResponse> unknown = new ArrayList<>();
        for (AlterConfigsResource resource : request.body().data().resources()) {
            List<AlterConfigs.Change> changes = new ArrayList<>();
            for (AlterableConfig config : resource.configs()) {
                changes.add(new AlterConfigs.Change(config.name(), operation(config), config.value()));
            }
            ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
            AlterConfigs.Alteration alteration =
                    new AlterConfigs.Alteration(new ConfigResource(type, resource.resourceName()), false, changes);
            if (type == ConfigResource.Type.UNKNOWN) {
                unknown.add(new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("Unknown resource type " + resource.resourceType() + "."));
            } else if (type == ConfigResource.Type.BROKER_LOGGER) {
                outcomes.add(alterLoggers(alteration, request.body().data().validateOnly()));
            } else {
                alterations.add(alteration);
            }
        }
        context.metadata()
                .submit(
                        new AlterConfigs(
                                alterations,
                                request.body().data().validateOnly(),
                                new MappedCallback<>(callback, decided -> {
                                    outcomes.addAll(decided);
                                    IncrementalAlterConfigsResponseData response = response(outcomes);
                                    response.responses().addAll(unknown);
                                    return response;
                                })),
                        request);
    }

    private AlterConfigs.Outcome alterLoggers(AlterConfigs.Alteration alteration, boolean validateOnly) {
        try {
            new LoggerAlteration(context).apply(alteration, validateOnly);
            return new AlterConfigs.Outcome(alteration.resource(), null);
        } catch (ApiException e) {
            return new AlterConfigs.Outcome(alteration.resource(), e);
        }
    }

    private static AlterConfigs.Operation operation(AlterableConfig config) {
        AlterConfigs.Operation[] operations = AlterConfigs.Operation.values();
        if (config.configOperation() < 0 || config.configOperation() >= operations.length) {
            throw new InvalidRequestException("Unknown operations type " + config.configOperation());
        }
        return operations[config.configOperation()];
    }

    private static IncrementalAlterConfigsResponseData response(List<AlterConfigs.Outcome> outcomes) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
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
