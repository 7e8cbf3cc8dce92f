package dev.millrace.broker.request.controller;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.AlterClientQuotasResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;

/** The controller's requests about configs and quotas. */
final class ConfigOperations {
    private static final ApiError REPEATED =
            new ApiError(Errors.INVALID_REQUEST, "Each resource must appear at most once.");

    private ConfigOperations() {}

    static CompletableFuture<AlterConfigsResponseData> replace(ControllerCall call) {
        AlterConfigsRequestData request = call.data();
        var resources =
                Entries.of(request.resources(), resource -> resource(resource.resourceType(), resource.resourceName()));
        Map<ConfigResource, Map<String, String>> configs = new LinkedHashMap<>();
        resources.unique().forEach((resource, wanted) -> {
            Map<String, String> values = new HashMap<>();
            wanted.configs().forEach(config -> values.put(config.name(), config.value()));
            configs.put(resource, values);
        });
        return call.controller
                .legacyAlterConfigs(call.context, configs, request.validateOnly(), call.forwarded)
                .thenApply(errors -> {
                    AlterConfigsResponseData response = new AlterConfigsResponseData();
                    withRepeated(errors, resources)
                            .forEach((resource, error) -> response.responses()
                                    .add(new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                            .setResourceType(resource.type().id())
                                            .setResourceName(resource.name())
                                            .setErrorCode(error.error().code())
                                            .setErrorMessage(error.message())));
                    return response;
                });
    }

    static CompletableFuture<IncrementalAlterConfigsResponseData> alter(ControllerCall call) {
        IncrementalAlterConfigsRequestData request = call.data();
        var resources =
                Entries.of(request.resources(), resource -> resource(resource.resourceType(), resource.resourceName()));
        Map<ConfigResource, Map<String, Map.Entry<AlterConfigOp.OpType, String>>> configs = new LinkedHashMap<>();
        resources.unique().forEach((resource, wanted) -> {
            Map<String, Map.Entry<AlterConfigOp.OpType, String>> changes = new HashMap<>();
            wanted.configs().forEach(config -> changes.put(config.name(), change(config)));
            configs.put(resource, changes);
        });
        return call.controller
                .incrementalAlterConfigs(call.context, configs, request.validateOnly(), call.forwarded)
                .thenApply(errors -> new IncrementalAlterConfigsResponse(0, withRepeated(errors, resources)).data());
    }

    /** The controller would resign over an exception of its own. */
    private static Map.Entry<AlterConfigOp.OpType, String> change(
            IncrementalAlterConfigsRequestData.AlterableConfig config) {
        AlterConfigOp.OpType operation = AlterConfigOp.OpType.forId(config.configOperation());
        if (operation == null || (config.value() == null && operation != AlterConfigOp.OpType.DELETE)) {
            throw new InvalidRequestException(config.name() + " has an unknown operation or no value.");
        }
        return new AbstractMap.SimpleEntry<>(operation, config.value());
    }

    static CompletableFuture<AlterClientQuotasResponseData> alterQuotas(ControllerCall call) {
        AlterClientQuotasRequest request = (AlterClientQuotasRequest) call.request.body();
        return call.controller
                .alterClientQuotas(call.context, request.entries(), request.validateOnly())
                .thenApply(errors ->
                        AlterClientQuotasResponse.fromQuotaEntities(errors, 0).data());
    }

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.forId(type), name);
    }

    private static Map<ConfigResource, ApiError> withRepeated(
            Map<ConfigResource, ApiError> errors, Entries<ConfigResource, ?> resources) {
        Map<ConfigResource, ApiError> all = new LinkedHashMap<>(errors);
        resources.repeated().forEach(resource -> all.put(resource, REPEATED));
        return all;
    }
}
