package dev.millrace.broker.request.security;

import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Handles requests about delegation tokens (keys 38 to 41), which are not supported. Refuses them all, with the errors
 * of an Apache Kafka without delegation.token.secret.key.
 */
record DelegationTokenHandler(ApiKeys key) implements CheckingHandler<AbstractRequest, ApiMessage> {

    private static final short REQUESTER_VERSION_MIN = 3;

    static List<ApiHandler<?, ?>> handlers() {
        return List.of(
                new DelegationTokenHandler(ApiKeys.CREATE_DELEGATION_TOKEN),
                new DelegationTokenHandler(ApiKeys.RENEW_DELEGATION_TOKEN),
                new DelegationTokenHandler(ApiKeys.EXPIRE_DELEGATION_TOKEN),
                new DelegationTokenHandler(ApiKeys.DESCRIBE_DELEGATION_TOKEN));
    }

    @Override
    public void handle(ApiRequest<AbstractRequest> request, Rights rights, ResponseCallback<ApiMessage> callback) {
        boolean loggedIn = isLoggedIn(request);
        Errors error = loggedIn ? Errors.DELEGATION_TOKEN_AUTH_DISABLED : Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        long expiryMs = loggedIn ? 0 : -1;
        callback.answer(
                switch (key) {
                    case CREATE_DELEGATION_TOKEN -> refusedToCreate(request, rights, error);
                    case RENEW_DELEGATION_TOKEN ->
                        new RenewDelegationTokenResponseData()
                                .setErrorCode(error.code())
                                .setExpiryTimestampMs(expiryMs);
                    case EXPIRE_DELEGATION_TOKEN ->
                        new ExpireDelegationTokenResponseData()
                                .setErrorCode(error.code())
                                .setExpiryTimestampMs(expiryMs);
                    default -> new DescribeDelegationTokenResponseData().setErrorCode(error.code());
                });
    }

    private static boolean isLoggedIn(ApiRequest<?> request) {
        return switch (request.securityProtocol()) {
            case PLAINTEXT -> false;
            case SSL -> !request.principal().equals(KafkaPrincipal.ANONYMOUS);
            case SASL_PLAINTEXT, SASL_SSL -> true;
        };
    }

    private static ApiMessage refusedToCreate(ApiRequest<?> request, Rights rights, Errors error) {
        CreateDelegationTokenRequestData wanted =
                (CreateDelegationTokenRequestData) request.body().data();
        KafkaPrincipal requester = request.principal();
        KafkaPrincipal owner = wanted.ownerPrincipalName() == null
                        || wanted.ownerPrincipalName().isEmpty()
                ? requester
                : new KafkaPrincipal(
                        Objects.requireNonNullElse(wanted.ownerPrincipalType(), ""), wanted.ownerPrincipalName());
        boolean refused = isLoggedIn(request)
                && !owner.equals(requester)
                && !rights.allows(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString());
        long timestampMs = isLoggedIn(request) && !refused ? 0 : -1;
        CreateDelegationTokenResponseData answer = new CreateDelegationTokenResponseData()
                .setErrorCode((refused ? Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED : error).code())
                .setPrincipalType(owner.getPrincipalType())
                .setPrincipalName(owner.getName())
                .setIssueTimestampMs(timestampMs)
                .setExpiryTimestampMs(timestampMs)
                .setMaxTimestampMs(timestampMs);
        if (request.version() >= REQUESTER_VERSION_MIN) {
            answer.setTokenRequesterPrincipalType(requester.getPrincipalType())
                    .setTokenRequesterPrincipalName(requester.getName());
        }
        return answer;
    }
}
