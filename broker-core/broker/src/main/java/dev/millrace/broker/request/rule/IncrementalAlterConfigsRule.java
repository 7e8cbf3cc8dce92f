package dev.millrace.broker.request.rule;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;

/** Requires ALTER_CONFIGS on each resource. */
final class IncrementalAlterConfigsRule
        implements AccessRule<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponseData> {

    @Override
    public void enforce(
            ApiRequest<IncrementalAlterConfigsRequest> request,
            Rights rights,
            ResponseCallback<IncrementalAlterConfigsResponseData> callback,
            Next<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponseData> next) {
        IncrementalAlterConfigsRequestData allowed = new IncrementalAlterConfigsRequestData()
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
                request.with(new IncrementalAlterConfigsRequest(allowed, request.version())),
                new MappedCallback<>(callback, response -> {
                    results.addAll(response.responses());
                    return response.setResponses(results);
                }));
    }
}
