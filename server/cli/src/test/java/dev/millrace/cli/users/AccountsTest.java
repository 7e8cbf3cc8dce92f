package dev.millrace.cli.users;

import static dev.millrace.connect.access.HttpRole.ADMINISTER;
import static dev.millrace.connect.access.HttpRole.LOOK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.access.RoleAcls;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.junit.jupiter.api.Test;

class AccountsTest {

    private static final List<ScramMechanism> PASSWORD = List.of(ScramMechanism.SCRAM_SHA_512);

    private final Accounts accounts = new Accounts(
            Map.of("ada", PASSWORD, "bob", PASSWORD),
            Set.of(administers("ada"), RoleAcls.granting(LOOK, Principals.of("bob"))));

    private static AclBinding administers(String name) {
        return RoleAcls.granting(ADMINISTER, Principals.of(name));
    }

    @Test
    void the_only_administrator_is_the_last() {
        assertThat(accounts.lastAdministrators(accounts.without(Principals.of("ada"))))
                .containsExactly("ada");
        assertThat(accounts.lastAdministrators(accounts.without(Principals.of("bob"))))
                .isEmpty();
    }

    @Test
    void a_second_administrator_may_remain_alone() {
        Accounts two = accounts.with(List.of(administers("bob")), List.of());

        assertThat(two.lastAdministrators(two.without(Principals.of("ada")))).isEmpty();
    }

    @Test
    void a_misspelt_administrator_does_not_replace_one_with_a_password() {
        Accounts two = accounts.with(List.of(administers("bbo")), List.of());

        assertThat(two.lastAdministrators(two.without(Principals.of("ada")))).containsExactly("ada");
    }

    @Test
    void administrators_with_certificates_count_where_none_has_a_password() {
        var one = new Accounts(Map.of(), Set.of(administers("CN=ada")));

        assertThat(one.lastAdministrators(one.without(Principals.of("CN=ada")))).containsExactly("CN=ada");
    }

    @Test
    void a_denial_for_all_users_leaves_no_administrator() {
        var denial = new AclBinding(
                administers("ada").pattern(),
                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY));

        assertThat(accounts.lastAdministrators(accounts.with(List.of(denial), List.of())))
                .containsExactly("ada");
    }

    @Test
    void each_listed_name_stands_for_its_principal() {
        for (String principal : List.of("User:ada", "Group:sales", "User:Group:sales", "User:CN=a:b", "User:*")) {
            assertThat(Principals.of(Principals.name(principal))).hasToString(principal);
        }
    }
}
