package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.metadata.image.ClientImage;
import dev.millrace.broker.request.security.AccessStore;
import dev.millrace.broker.request.security.FirstAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstAccessSetupTest {

    private static final FirstAccess FIRST =
            new FirstAccess(List.of(user("ada"), user("bob")), List.of(read("a"), read("b")));

    @TempDir
    Path folder;

    private final Cluster cluster = new Cluster();

    private static final class Cluster implements AccessStore {
        final Map<String, Map<String, String>> users = new HashMap<>();
        final Set<AclBinding> acls = new HashSet<>();
        ApiException refusalOfAcls;

        @Override
        public CompletableFuture<Void> addUsers(List<FirstAccess.User> added) {
            added.forEach(user -> users.put(user.name(), Map.of("password", "first")));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> addAcls(List<AclBinding> added) {
            if (refusalOfAcls != null) {
                return CompletableFuture.failedFuture(refusalOfAcls);
            }
            acls.addAll(added);
            return CompletableFuture.completedFuture(null);
        }

        ClientImage image() {
            return new ClientImage(Map.of(), Map.copyOf(users), Set.copyOf(acls));
        }
    }

    private static FirstAccess.User user(String name) {
        return new FirstAccess.User(name, ScramMechanism.SCRAM_SHA_512, 4096, "", "");
    }

    private static AclBinding read(String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ada", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private FirstAccessSetup node(String name, boolean hasAuthorizer) throws IOException {
        return new FirstAccessSetup(
                cluster, cluster::image, hasAuthorizer, Files.createDirectories(folder.resolve(name)));
    }

    @Test
    void a_later_node_brings_nothing_back_and_needs_no_file() throws Exception {
        node("1", true).run(() -> FIRST);
        cluster.users.clear();
        cluster.acls.remove(read("a"));

        node("2", true).run(() -> {
            throw new AssertionError("The file is read");
        });

        assertThat(cluster.users).isEmpty();
        assertThat(cluster.acls).containsExactly(read("b"));
    }

    @Test
    void a_restart_brings_nothing_back_when_all_is_deleted() throws Exception {
        node("1", true).run(() -> FIRST);
        node("2", true).run(() -> FIRST);
        cluster.users.clear();
        cluster.acls.clear();

        node("1", true).run(() -> FIRST);
        node("2", true).run(() -> FIRST);

        assertThat(cluster.users).isEmpty();
        assertThat(cluster.acls).isEmpty();
    }

    @Test
    void another_node_completes_a_failed_start_and_keeps_the_changes_of_users() throws Exception {
        cluster.refusalOfAcls = new TimeoutException("no controller");
        assertThatThrownBy(() -> node("1", true).run(() -> FIRST))
                .hasMessage("The first ACLs can't be stored: no controller");
        cluster.refusalOfAcls = null;
        cluster.users.put("ada", Map.of("password", "changed"));
        cluster.users.remove("bob");

        node("2", true).run(() -> FIRST);

        assertThat(cluster.users).isEqualTo(Map.of("ada", Map.of("password", "changed")));
        assertThat(cluster.acls).hasSize(2);
    }

    @Test
    void the_acls_wait_for_the_authorizers_of_broker_and_controller() throws Exception {
        node("1", false).run(() -> FIRST);
        cluster.refusalOfAcls = new SecurityDisabledException("none");
        node("1", true).run(() -> FIRST);
        assertThat(cluster.users).containsOnlyKeys("ada", "bob");
        assertThat(cluster.acls).isEmpty();

        cluster.refusalOfAcls = null;
        node("1", true).run(() -> FIRST);

        assertThat(cluster.acls).hasSize(2);
    }

    @Test
    void a_node_that_is_no_super_user_does_not_start() {
        cluster.refusalOfAcls = new ClusterAuthorizationException("no");

        assertThatThrownBy(() -> node("1", true).run(() -> FIRST)).hasMessageContaining("super.users");
    }
}
