package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterConfigsRequest;

/** Requires ALTER_CONFIGS on each resource. */
final class AlterConfigsRule implements AccessRule<AlterConfigsRequest, AlterConfigsResponseData> {

    @Override
    public void enforce(
            ApiRequest<AlterConfigsRequest> request,
            Rights rights,
            ResponseCallback<AlterConfigsResponseData> callback,
            Next<AlterConfigsRequest, AlterConfigsResponseData> next) {
        AlterConfigsRequestData allowed = new AlterConfigsRequestData()
                .setValidateOnly(request.body().data().validateOnly());
        List<AlterConfigsResourceResponse> results = new ArrayList<>();
        for (AlterConfigsResource resource : request.body().data().resources()) {
            Errors error = ConfigRights.check(
                    rights, AclOperation.ALTER_CONFIGS, resource.resourceType(), resource.resourceName());
            if (error == Errors.NONE) {
                allowed.resources().add(resource.duplicate());
            } else {
                results.add(new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(error.code())
                        .setErrorMessage(error.message()));
            }
        }
        next.handle(
                request.with(new AlterConfigsRequest(allowed, request.version())),
                new MappedCallback<>(callback, response -> {
                    results.addAll(response.responses());
                    return response.setResponses(results);
                }));
    }
}
