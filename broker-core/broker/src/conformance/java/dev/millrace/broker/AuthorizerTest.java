package dev.millrace.broker;

import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static dev.millrace.broker.metadata.image.TestAcls.deny;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The authorizer of a standalone node. Its clients are anonymous, and may do everything that no ACL covers. */
class AuthorizerTest {

    private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final Map<String, String> OPEN_BY_DEFAULT =
            Map.of("authorizer.class.name", STANDARD, "allow.everyone.if.no.acl.found", "true");
    private static final AclBinding NO_SALARIES = deny("ANONYMOUS", ALL, TOPIC, "salaries");

    /** Keeps the right to manage ACLs, and takes away the cluster's CREATE, which would cover every topic. */
    private static final AclBinding NO_CREATION = allow("ANONYMOUS", AclOperation.ALTER, CLUSTER, "kafka-cluster");

    @TempDir
    Path folder;

    @Test
    void enforces_an_acl_from_its_answer_and_across_a_restart_until_its_deletion() throws Exception {
        try (var broker = RunningBroker.in(folder, OPEN_BY_DEFAULT)) {
            broker.admin().createAcls(List.of(NO_SALARIES, NO_CREATION)).all().get();

            assertThatThrownBy(() -> broker.createTopic("salaries", 1))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        try (var broker = RunningBroker.in(folder, OPEN_BY_DEFAULT)) {
            assertThatThrownBy(() -> broker.createTopic("salaries", 1))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(broker.admin()
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get())
                    .containsExactlyInAnyOrder(NO_SALARIES, NO_CREATION);

            assertThat(broker.admin()
                            .deleteAcls(List.of(NO_SALARIES.toFilter()))
                            .all()
                            .get())
                    .containsExactly(NO_SALARIES);

            broker.createTopic("salaries", 1);
        }
    }

    @Test
    void answers_each_acl_of_a_request_on_its_own() throws Exception {
        AclBinding misnamed = allow("ann", ALL, CLUSTER, "production");
        try (var broker = RunningBroker.in(folder, OPEN_BY_DEFAULT)) {
            var results =
                    broker.admin().createAcls(List.of(misnamed, NO_SALARIES)).values();

            assertThatThrownBy(results.get(misnamed)::get)
                    .hasCauseInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("kafka-cluster");
            results.get(NO_SALARIES).get();
        }
    }

    @Test
    void asks_a_plugin_with_settings_of_its_own() throws Exception {
        try (var broker = RunningBroker.in(
                folder, Map.of("authorizer.class.name", ByName.class.getName(), "forbidden.name", "salaries"))) {
            broker.createTopic("orders", 1);

            assertThatThrownBy(() -> broker.createTopic("salaries", 1))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(broker.admin()
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get())
                    .containsExactly(NO_SALARIES);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka.security.authorizer.AclAuthorizer | super.users | User:a | no such class",
                "java.lang.String | super.users | User:a | the class must implement",
                STANDARD + " | super.users | admin | principalType:principalName",
                STANDARD + " | super.user | User:a | Did you mean super.users",
                "dev.millrace.broker.AuthorizerTest$ByName | super.users | User:a | has failed: java.lang.IllegalStateException: forbidden.name is not set",
                "dev.millrace.broker.AuthorizerTest$ByName | early.start.listeners | PLAINTEXT | only controller listeners"
            })
    void refuses_to_start_in_one_line(String type, String setting, String value, String message) {
        assertThatThrownBy(() -> RunningBroker.in(folder, Map.of("authorizer.class.name", type, setting, value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }

    /** Keeps no ACLs in the metadata. */
    public static final class ByName implements Authorizer {
        private Object forbidden;

        @Override
        public void configure(Map<String, ?> settings) {
            forbidden = settings.get("forbidden.name");
        }

        @Override
        public Map<Endpoint, CompletionStage<Void>> start(AuthorizerServerInfo node) {
            return Map.of(
                    node.interBrokerEndpoint(),
                    forbidden == null
                            ? CompletableFuture.failedFuture(new IllegalStateException("forbidden.name is not set"))
                            : CompletableFuture.completedFuture(null));
        }

        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
            return actions.stream()
                    .map(action -> action.resourcePattern().name().equals(forbidden)
                                    || (action.resourcePattern().resourceType() == CLUSTER
                                            && action.operation() == AclOperation.CREATE)
                            ? AuthorizationResult.DENIED
                            : AuthorizationResult.ALLOWED)
                    .toList();
        }

        @Override
        public List<CompletionStage<AclCreateResult>> createAcls(
                AuthorizableRequestContext request, List<AclBinding> acls) {
            throw new InvalidRequestException("The rules are fixed.");
        }

        @Override
        public List<CompletionStage<AclDeleteResult>> deleteAcls(
                AuthorizableRequestContext request, List<AclBindingFilter> filters) {
            throw new InvalidRequestException("The rules are fixed.");
        }

        @Override
        public Iterable<AclBinding> acls(AclBindingFilter filter) {
            return List.of(NO_SALARIES);
        }

        @Override
        public void close() {}
    }
}
