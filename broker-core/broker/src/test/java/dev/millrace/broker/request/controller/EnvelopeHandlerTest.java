package dev.millrace.broker.request.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.request.AccessPolicy;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.PrincipalSerdes;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.junit.jupiter.api.Test;

class EnvelopeHandlerTest {

    private static final byte[] CALLER_ADDRESS = {10, 0, 0, 7};
    private static final AbstractRequest LISTING =
            new ListPartitionReassignmentsRequest.Builder(new ListPartitionReassignmentsRequestData()).build();

    private final Set<String> granted = new HashSet<>(Set.of("User:broker CLUSTER_ACTION 127.0.0.1"));
    private final List<String> served = new ArrayList<>();

    @Test
    void authorizes_the_inner_request_as_its_caller_from_the_callers_address() {
        granted.add("Team:ann DESCRIBE 10.0.0.7");

        assertThat(send("broker", LISTING, "ann", CALLER_ADDRESS)).isEqualTo("inner NONE");
        assertThat(served).containsExactly("Team:ann");
    }

    @Test
    void lends_the_caller_none_of_the_brokers_rights() {
        granted.addAll(List.of("User:broker DESCRIBE 127.0.0.1", "Team:ann DESCRIBE 127.0.0.1"));

        assertThat(send("broker", LISTING, "ann", CALLER_ADDRESS)).isEqualTo("inner CLUSTER_AUTHORIZATION_FAILED");
        assertThat(served).isEmpty();
    }

    @Test
    void believes_no_sender_without_cluster_action() {
        granted.add("Team:ann DESCRIBE 10.0.0.7");

        assertThat(send("client", LISTING, "ann", CALLER_ADDRESS)).isEqualTo("CLUSTER_AUTHORIZATION_FAILED");
        assertThat(served).isEmpty();
    }

    @Test
    void lets_the_broker_try_again_while_the_acls_are_loading() {
        assertThat(send("broker", LISTING, "early", CALLER_ADDRESS)).isEqualTo("NOT_CONTROLLER");
    }

    @Test
    void refuses_an_envelope_without_a_principal() {
        assertThat(send("broker", LISTING, null, CALLER_ADDRESS)).isEqualTo("PRINCIPAL_DESERIALIZATION_FAILURE");
    }

    @Test
    void refuses_an_envelope_without_an_address() {
        assertThat(send("broker", LISTING, "ann", new byte[0])).isEqualTo("INVALID_REQUEST");
    }

    @Test
    void refuses_a_request_that_is_not_for_forwarding() {
        assertThat(send("broker", new ApiVersionsRequest.Builder().build(), "ann", CALLER_ADDRESS))
                .isEqualTo("INVALID_REQUEST");
    }

    /** Returns the error of the envelope, or else that of the request in it. */
    private String send(String sender, AbstractRequest inner, String caller, byte[] address) {
        RequestHeader header = new RequestHeader(inner.apiKey(), inner.version(), "client", 7);
        EnvelopeRequest envelope = new EnvelopeRequest.Builder(
                        inner.serializeWithHeader(header),
                        caller == null ? null : caller.getBytes(StandardCharsets.UTF_8),
                        address)
                .build();
        var peer = new ApiRequest.Peer(
                "connection",
                InetAddress.getLoopbackAddress(),
                1,
                new KafkaPrincipal("User", sender),
                "CONTROLLER",
                SecurityProtocol.SSL,
                ApiRequest.Software.UNKNOWN);
        List<String> outcome = new ArrayList<>();
        table(new EnvelopeHandler(table(new Listing()), new PrincipalSerdes(listener -> new Teams()), () -> true))
                .dispatch(
                        new ApiRequest<>(
                                new RequestHeader(ApiKeys.ENVELOPE, envelope.version(), "node", 1), envelope, peer),
                        ResponseCallback.of(
                                response -> AbstractResponse.parseResponse(
                                                ((EnvelopeResponseData) response).responseData(), header)
                                        .errorCounts()
                                        .keySet()
                                        .forEach(error -> outcome.add("inner " + error)),
                                error -> outcome.add(Errors.forException(error).name())));
        return String.join(",", outcome);
    }

    private ApiHandlers table(ApiHandler<?, ?> handler) {
        return new ApiHandlers(List.of(handler), null, new Granted());
    }

    private final class Granted implements AccessPolicy {
        @Override
        public boolean allows(AuthorizableRequestContext request, Action action) {
            if (request.principal().getName().equals("early")) {
                throw new AuthorizerNotReadyException();
            }
            return granted.contains(request.principal() + " " + action.operation() + " "
                    + request.clientAddress().getHostAddress());
        }

        @Override
        public boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
            return false;
        }
    }

    private final class Listing implements ApiHandler<AbstractRequest, ApiMessage> {
        @Override
        public ApiKeys key() {
            return LISTING.apiKey();
        }

        @Override
        public AccessRule<AbstractRequest, ApiMessage> rule() {
            return ControllerRules.of(key(), () -> ClusterImage.empty("cluster"));
        }

        @Override
        public void handle(ApiRequest<AbstractRequest> request, ResponseCallback<ApiMessage> callback) {
            served.add(request.principal().toString());
            callback.answer(new ListPartitionReassignmentsResponseData());
        }
    }

    /** The format of an operator's principal.builder.class. */
    private static final class Teams implements KafkaPrincipalSerde {
        @Override
        public byte[] serialize(KafkaPrincipal principal) {
            return principal.getName().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            return new KafkaPrincipal("Team", new String(bytes, StandardCharsets.UTF_8));
        }
    }
}
