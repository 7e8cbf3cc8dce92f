package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;

/** Handles DescribeAcls (key 29): lists the ACLs that match a filter. */
record DescribeAclsHandler(AuthorizerCalls calls) implements ApiHandler<DescribeAclsRequest, DescribeAclsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_ACLS;
    }

    @Override
    public AccessRule<DescribeAclsRequest, DescribeAclsResponseData> rule() {
        return AccessRule.cluster(AclOperation.DESCRIBE);
    }

    @Override
    public void handle(ApiRequest<DescribeAclsRequest> request, ResponseCallback<DescribeAclsResponseData> callback) {

        calls.answer(
                callback,
                authorizer -> CompletableFuture.completedFuture(new DescribeAclsResponseData()
                        .setResources(DescribeAclsResponse.aclsResources(
                                authorizer.acls(request.body().filter())))));
    }
}
