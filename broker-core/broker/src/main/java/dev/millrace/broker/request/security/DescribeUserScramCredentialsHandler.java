package dev.millrace.broker.request.security;

import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;

/** Handles DescribeUserScramCredentials (key 50): returns the SCRAM mechanisms and iteration counts of users. */
record DescribeUserScramCredentialsHandler(BrokerContext context)
        implements ApiHandler<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponseData> {

    // Apache Kafka's words, which its tests compare.
    private static final String UNKNOWN_USER = "Attempt to describe a user credential that does not exist: ";
    private static final String DUPLICATE_USER =
            "Cannot describe SCRAM credentials for the same user twice in a single request: ";

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public AccessRule<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponseData> rule() {
        return (request, rights, callback, next) -> {
            if (request.body().data().users() == null) {
                request.body().data().setUsers(List.of()); // Kafka's error response fails without a list.
            }
            rights.requireOnCluster(AclOperation.DESCRIBE);
            next.handle(request, callback);
        };
    }

    @Override
    public void handle(
            ApiRequest<DescribeUserScramCredentialsRequest> request,
            ResponseCallback<DescribeUserScramCredentialsResponseData> callback) {
        DescribeUserScramCredentialsRequestData wanted = request.body().data();
        Map<String, Map<String, String>> known = context.image().clients().credentials();
        Map<String, Integer> counts = new HashMap<>();
        Set<String> users = new TreeSet<>();
        if (wanted.users() == null || wanted.users().isEmpty()) {
            users.addAll(known.keySet());
        } else {
            wanted.users().forEach(user -> counts.merge(user.name(), 1, Integer::sum));
            users.addAll(counts.keySet());
        }
        DescribeUserScramCredentialsResponseData response =
                new DescribeUserScramCredentialsResponseData().setErrorMessage("");
        for (String user : users) {
            DescribeUserScramCredentialsResult result =
                    new DescribeUserScramCredentialsResult().setUser(user).setErrorMessage("");
            Map<String, String> credentials = known.get(user);
            if (counts.getOrDefault(user, 1) > 1) {
                result.setErrorCode(Errors.DUPLICATE_RESOURCE.code()).setErrorMessage(DUPLICATE_USER + user);
            } else if (credentials == null) {
                result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code()).setErrorMessage(UNKNOWN_USER + user);
            } else {
                credentials.forEach((mechanism, text) -> result.credentialInfos()
                        .add(new CredentialInfo()
                                .setMechanism(ScramMechanism.fromMechanismName(mechanism)
                                        .type())
                                .setIterations(ScramCredentialUtils.credentialFromString(text)
                                        .iterations())));
            }
            response.results().add(result);
        }
        callback.answer(response);
    }
}
