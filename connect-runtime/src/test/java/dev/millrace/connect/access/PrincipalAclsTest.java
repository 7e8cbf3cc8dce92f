package dev.millrace.connect.access;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.apache.kafka.common.resource.PatternType.LITERAL;
import static org.apache.kafka.common.resource.PatternType.PREFIXED;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class PrincipalAclsTest {

    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");

    @Test
    void the_acl_of_a_role_grants_it() {
        for (HttpRole role : HttpRole.values()) {
            assertThat(of(RoleAcls.granting(HttpRole.LOOK, ALICE), RoleAcls.granting(role, ALICE))
                            .role())
                    .contains(role);
        }
    }

    @Test
    void wildcards_and_prefixes_grant_no_role() {
        assertThat(of(acl(ALLOW, ALL, GROUP, "*", LITERAL), acl(ALLOW, READ, GROUP, "millrace.", PREFIXED))
                        .role())
                .isEmpty();
    }

    @Test
    void a_denial_takes_a_role_away() {
        assertThat(of(RoleAcls.granting(HttpRole.OPERATE, ALICE), acl(DENY, ALL, GROUP, "mill", PREFIXED))
                        .role())
                .isEmpty();
    }

    @Test
    void the_acls_of_other_users_and_hosts_do_not_count() {
        AclBinding look = RoleAcls.granting(HttpRole.LOOK, ALICE);
        var elsewhere = new AclBinding(look.pattern(), new AccessControlEntry("User:alice", "10.0.0.2", READ, ALLOW));

        assertThat(of(elsewhere, RoleAcls.granting(HttpRole.LOOK, new KafkaPrincipal("User", "bob")))
                        .role())
                .isEmpty();
    }

    @Test
    void an_acl_for_all_users_counts() {
        assertThat(of(RoleAcls.granting(HttpRole.LOOK, new KafkaPrincipal("User", "*")))
                        .role())
                .contains(HttpRole.LOOK);
    }

    @Test
    void an_operation_needs_an_allowance_and_no_denial() {
        PrincipalAcls acls =
                of(acl(ALLOW, READ, TOPIC, "shop.", PREFIXED), acl(DENY, READ, TOPIC, "shop.pay", LITERAL));

        assertThat(acls.allows(READ, TOPIC, "shop.orders")).isTrue();
        assertThat(acls.allows(DESCRIBE, TOPIC, "shop.pay")).isTrue();
        assertThat(acls.allows(READ, TOPIC, "shop.pay")).isFalse();
        assertThat(acls.allows(WRITE, TOPIC, "shop.orders")).isFalse();
        assertThat(acls.allows(READ, GROUP, "shop.orders")).isFalse();
    }

    private static PrincipalAcls of(AclBinding... acls) {
        return new PrincipalAcls(ALICE, "10.0.0.1", List.of(acls));
    }

    private static AclBinding acl(
            AclPermissionType permission, AclOperation operation, ResourceType type, String name, PatternType pattern) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:alice", "*", operation, permission));
    }
}
