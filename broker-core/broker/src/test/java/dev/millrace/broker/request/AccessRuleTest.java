package dev.millrace.broker.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.millrace.broker.network.NoFeatures;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AccessRuleTest {

    private final List<Action> asked = new ArrayList<>();
    private final List<String> handled = new ArrayList<>();

    /** Allows everything on resources named "open". */
    private final AccessPolicy policy = new AccessPolicy() {
        @Override
        public boolean allows(AuthorizableRequestContext request, Action action) {
            asked.add(action);
            return action.resourcePattern().name().equals("open");
        }

        @Override
        public boolean allowsAny(AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
            return false;
        }
    };

    private final class Heartbeats implements ApiHandler<HeartbeatRequest, HeartbeatResponseData> {

        private final Supplier<AccessRule<HeartbeatRequest, HeartbeatResponseData>> rule;

        Heartbeats(Supplier<AccessRule<HeartbeatRequest, HeartbeatResponseData>> rule) {
            this.rule = rule;
        }

        @Override
        public ApiKeys key() {
            return ApiKeys.HEARTBEAT;
        }

        @Override
        public AccessRule<HeartbeatRequest, HeartbeatResponseData> rule() {
            return rule.get();
        }

        @Override
        public void handle(ApiRequest<HeartbeatRequest> request, ResponseCallback<HeartbeatResponseData> callback) {
            handled.add(request.body().data().groupId());
            callback.answer(new HeartbeatResponseData());
        }
    }

    private static ApiHandlers table(ApiHandler<?, ?> handler, @Nullable AccessPolicy policy) {
        return new ApiHandlers(List.of(handler), new NoFeatures(), policy);
    }

    private static ApiRequest<HeartbeatRequest> heartbeat(String group) {
        HeartbeatRequest body = new HeartbeatRequest.Builder(new HeartbeatRequestData().setGroupId(group)).build();
        return new ApiRequest<>(
                new RequestHeader(ApiKeys.HEARTBEAT, body.version(), "client", 1),
                body,
                new ApiRequest.Peer(
                        "1",
                        InetAddress.getLoopbackAddress(),
                        4711,
                        KafkaPrincipal.ANONYMOUS,
                        "PLAINTEXT",
                        SecurityProtocol.PLAINTEXT,
                        ApiRequest.Software.UNKNOWN));
    }

    private static Errors send(ApiHandlers table, String group) {
        List<Errors> outcomes = new ArrayList<>();
        table.dispatch(
                heartbeat(group),
                ResponseCallback.of(
                        answer -> outcomes.add(Errors.NONE), error -> outcomes.add(Errors.forException(error))));
        assertThat(outcomes).hasSize(1);
        return outcomes.get(0);
    }

    @Test
    void a_handler_without_a_rule_stops_a_node_with_an_authorizer() {
        assertThatThrownBy(() -> table(new Heartbeats(() -> null), policy)).hasMessage("HEARTBEAT has no access rule");
    }

    @Test
    void only_allowed_requests_reach_the_handler() {
        ApiHandlers table = table(
                new Heartbeats(() ->
                        AccessRule.group(AclOperation.READ, body -> body.data().groupId())),
                policy);

        assertThat(send(table, "closed")).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(send(table, "open")).isEqualTo(Errors.NONE);
        assertThat(handled).containsExactly("open");
    }

    @Test
    void a_node_without_an_authorizer_creates_no_rule() {
        ApiHandlers table = table(new Heartbeats(() -> fail("The rule was created")), null);

        assertThat(send(table, "closed")).isEqualTo(Errors.NONE);
    }

    @Test
    void a_refused_name_is_logged_once_for_a_request() {
        Predicate<String> readable =
                Rights.of(policy, heartbeat("any")).permitted(AclOperation.READ, ResourceType.TOPIC);

        assertThat(Stream.of("closed", "open", "closed").filter(readable)).containsExactly("open");
        assertThat(asked).hasSize(2).allMatch(Action::logIfDenied);
    }

    @Test
    void listing_the_allowed_operations_logs_no_refusal() {
        assertThat(Rights.of(policy, heartbeat("any")).operations(ResourceType.TOPIC, "closed"))
                .isZero();
        assertThat(asked).isNotEmpty().noneMatch(Action::logIfDenied);
    }
}
