package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Handles requests about delegation tokens (keys 38 to 41). Refuses them all: without authentication, all clients are
 * the same user and would share their tokens.
 */
final class DelegationTokenHandler implements ApiHandler<AbstractRequest, ApiMessage> {

    private static final short ERROR = Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code();

    private static final short REQUESTER_VERSION_MIN = 3;

    private final ApiKeys key;
    private final Function<ApiRequest<?>, ApiMessage> answer;

    private DelegationTokenHandler(ApiKeys key, Function<ApiRequest<?>, ApiMessage> answer) {
        this.key = key;
        this.answer = answer;
    }

    static List<ApiHandler<?, ?>> handlers() {
        return List.of(
                new DelegationTokenHandler(ApiKeys.CREATE_DELEGATION_TOKEN, DelegationTokenHandler::refusedToCreate),
                new DelegationTokenHandler(
                        ApiKeys.RENEW_DELEGATION_TOKEN, request -> new RenewDelegationTokenResponseData()
                                .setErrorCode(ERROR)
                                .setExpiryTimestampMs(-1)),
                new DelegationTokenHandler(
                        ApiKeys.EXPIRE_DELEGATION_TOKEN, request -> new ExpireDelegationTokenResponseData()
                                .setErrorCode(ERROR)
                                .setExpiryTimestampMs(-1)),
                new DelegationTokenHandler(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        request -> new DescribeDelegationTokenResponseData().setErrorCode(ERROR)));
    }

    private static ApiMessage refusedToCreate(ApiRequest<?> request) {
        String type = request.principal().getPrincipalType();
        String name = request.principal().getName();
        CreateDelegationTokenResponseData answer = new CreateDelegationTokenResponseData()
                .setErrorCode(ERROR)
                .setPrincipalType(type)
                .setPrincipalName(name)
                .setIssueTimestampMs(-1)
                .setExpiryTimestampMs(-1)
                .setMaxTimestampMs(-1);
        if (request.version() >= REQUESTER_VERSION_MIN) {
            answer.setTokenRequesterPrincipalType(type).setTokenRequesterPrincipalName(name);
        }
        return answer;
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    @Override
    public AccessRule<AbstractRequest, ApiMessage> rule() {
        return AccessRule.open();
    }

    @Override
    public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
        callback.answer(answer.apply(request));
    }
}
