package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.jspecify.annotations.Nullable;

/** Handles CreateAcls (key 30). Each ACL succeeds or fails on its own. */
record CreateAclsHandler(AuthorizerCalls calls) implements ApiHandler<CreateAclsRequest, CreateAclsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.CREATE_ACLS;
    }

    @Override
    public AccessRule<CreateAclsRequest, CreateAclsResponseData> rule() {
        return AccessRule.cluster(AclOperation.ALTER);
    }

    @Override
    public void handle(ApiRequest<CreateAclsRequest> request, ResponseCallback<CreateAclsResponseData> callback) {

        List<AclBinding> acls = bindings(request.body());
        List<AclBinding> valid = acls.stream().filter(acl -> fault(acl) == null).toList();
        calls.answer(
                callback,
                authorizer -> AuthorizerCalls.all(authorizer.createAcls(request, valid))
                        .thenApply(results -> response(acls, results.iterator())));
    }

    private static List<AclBinding> bindings(CreateAclsRequest request) {
        try {
            return request.aclCreations().stream()
                    .map(CreateAclsRequest::aclBinding)
                    .toList();
        } catch (IllegalArgumentException e) {
            // Kafka answers ANY and MATCH, which only filters may have, with this error.
            throw new UnknownServerException(e.getMessage(), e);
        }
    }

    private static @Nullable String fault(AclBinding acl) {
        ResourcePattern resource = acl.pattern();
        if (resource.resourceType() == ResourceType.CLUSTER && !resource.name().equals(Resource.CLUSTER_NAME)) {
            return "The cluster's resource name must be " + Resource.CLUSTER_NAME + ".";
        }
        return resource.name().isEmpty() ? "The ACL's resource name is empty." : null;
    }

    private static CreateAclsResponseData response(List<AclBinding> acls, Iterator<AclCreateResult> ofValid) {
        CreateAclsResponseData response = new CreateAclsResponseData();
        for (AclBinding acl : acls) {
            String fault = fault(acl);
            Optional<ApiException> failure =
                    fault == null ? ofValid.next().exception() : Optional.of(new InvalidRequestException(fault));
            AuthorizerCalls.requireController(failure);
            var result = new CreateAclsResponseData.AclCreationResult();
            failure.map(ApiError::fromThrowable)
                    .ifPresent(
                            error -> result.setErrorCode(error.error().code()).setErrorMessage(error.message()));
            response.results().add(result);
        }
        return response;
    }
}
