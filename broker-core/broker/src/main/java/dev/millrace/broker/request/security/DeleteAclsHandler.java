package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.server.authorizer.AclDeleteResult;

/** Handles DeleteAcls (key 31): deletes the ACLs that match any of the filters, and lists them. */
record DeleteAclsHandler(AuthorizerCalls calls) implements ApiHandler<DeleteAclsRequest, DeleteAclsResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_ACLS;
    }

    @Override
    public AccessRule<DeleteAclsRequest, DeleteAclsResponseData> rule() {
        return AccessRule.cluster(AclOperation.ALTER);
    }

    @Override
    public void handle(ApiRequest<DeleteAclsRequest> request, ResponseCallback<DeleteAclsResponseData> callback) {

        calls.answer(
                callback,
                authorizer -> AuthorizerCalls.all(
                                authorizer.deleteAcls(request, request.body().filters()))
                        .thenApply(DeleteAclsHandler::response));
    }

    private static DeleteAclsResponseData response(List<AclDeleteResult> results) {
        results.forEach(result -> AuthorizerCalls.requireController(result.exception()));
        return new DeleteAclsResponseData()
                .setFilterResults(
                        results.stream().map(DeleteAclsResponse::filterResult).toList());
    }
}
