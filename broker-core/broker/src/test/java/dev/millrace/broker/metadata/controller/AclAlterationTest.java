package dev.millrace.broker.metadata.controller;

import static dev.millrace.broker.metadata.image.TestAcls.allow;
import static dev.millrace.broker.metadata.image.TestAcls.deny;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.command.CreateAcls;
import dev.millrace.broker.metadata.command.DeleteAcls;
import dev.millrace.broker.metadata.command.MetadataCommand;
import dev.millrace.broker.metadata.image.Acls;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.junit.jupiter.api.Test;

class AclAlterationTest {

    private static final AclBinding ORDERS = allow("ann", READ, TOPIC, "orders");

    private final Controller controller =
            new Controller(ClusterImage.empty("cluster"), ControllerSettings.DEFAULT, () -> Uuid.ONE_UUID);

    @Test
    void stores_an_acl_once() {
        assertThat(create(List.of(ORDERS, ORDERS))).containsExactly(Errors.NONE, Errors.NONE);

        assertThat(controller
                        .decide(new CreateAcls(List.of(ORDERS), unused()), 0)
                        .events())
                .isEmpty();
        assertThat(stored()).containsExactly(ORDERS);
    }

    @Test
    void refuses_a_principal_without_a_type_and_stores_the_others() {
        var bare = new AclBinding(ORDERS.pattern(), new AccessControlEntry("ann", "*", READ, AclPermissionType.ALLOW));

        assertThat(create(List.of(bare, ORDERS))).containsExactly(Errors.INVALID_REQUEST, Errors.NONE);
        assertThat(stored()).containsExactly(ORDERS);
    }

    @Test
    void creates_nothing_of_a_request_beyond_the_limit() {
        assertThat(create(numbered(0, AclAlteration.CHANGES_MAX + 1))).containsOnly(Errors.POLICY_VIOLATION);
        assertThat(stored()).isEmpty();
    }

    @Test
    void deletes_nothing_of_a_request_beyond_the_limit() {
        create(numbered(0, AclAlteration.CHANGES_MAX));
        create(List.of(ORDERS));

        assertThat(delete(List.of(ORDERS.toFilter(), AclBindingFilter.ANY)))
                .allMatch(result -> result.exception().orElseThrow() instanceof InvalidRequestException);
        assertThat(stored()).hasSize(AclAlteration.CHANGES_MAX + 1);
    }

    @Test
    void lists_an_acl_for_each_filter_that_matches_it() {
        AclBinding other = allow("bob", READ, TOPIC, "orders");
        create(List.of(ORDERS, other));

        assertThat(delete(List.of(ORDERS.toFilter(), ORDERS.toFilter())))
                .flatMap(AclDeleteResult::aclBindingDeleteResults)
                .map(AclDeleteResult.AclBindingDeleteResult::aclBinding)
                .containsExactly(ORDERS, ORDERS);
        assertThat(stored()).containsExactly(other);
    }

    @Test
    void finds_the_same_acls_as_a_search_of_all() {
        List<AclBinding> all = new ArrayList<>();
        for (String name : List.of("*", "a", "a-", "a-b", "b")) {
            for (String user : List.of("*", "ann", "anna")) {
                all.addAll(List.of(
                        allow(user, READ, TOPIC, name),
                        deny(user, WRITE, TOPIC, name),
                        allow(user, READ, GROUP, name)));
            }
        }
        create(all);

        for (String name : Arrays.asList(null, "", "*", "a", "a-", "a-b", "c")) {
            for (String principal : Arrays.asList(null, "User:ann", "User:an", "User:*")) {
                for (PatternType pattern : PatternType.values()) {
                    var filter = new AclBindingFilter(
                            new ResourcePatternFilter(ResourceType.ANY, name, pattern),
                            new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ANY));
                    assertThat(Acls.matching(stored(), filter))
                            .as("%s", filter)
                            .containsExactlyInAnyOrderElementsOf(
                                    all.stream().filter(filter::matches).toList());
                }
            }
        }
    }

    private static List<AclBinding> numbered(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> allow("ann", READ, TOPIC, "t" + i))
                .toList();
    }

    private Set<AclBinding> stored() {
        return controller.image().clients().acls();
    }

    private List<Errors> create(List<AclBinding> acls) {
        return this.<AclCreateResult>run(new CreateAcls(acls, unused())).stream()
                .map(result -> result.exception().map(Errors::forException).orElse(Errors.NONE))
                .toList();
    }

    private List<AclDeleteResult> delete(List<AclBindingFilter> filters) {
        return run(new DeleteAcls(filters, unused()));
    }

    @SuppressWarnings("unchecked")
    private <R> List<R> run(MetadataCommand command) {
        Decision<MetadataEvent> decision = controller.decide(command, 0);
        controller.applyAll(decision.events());
        return (List<R>) decision.answers().get(0).value();
    }

    private static <R> ResponseCallback<R> unused() {
        return ResponseCallback.of(answer -> {}, error -> {});
    }
}
