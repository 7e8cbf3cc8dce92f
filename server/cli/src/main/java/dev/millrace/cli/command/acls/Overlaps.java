package dev.millrace.cli.command.acls;

import dev.millrace.cli.users.Accounts;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.PrincipalAcls;
import dev.millrace.connect.access.Right;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Finds the changes that other ACLs leave without an effect, and returns a note for each. */
final class Overlaps {

    private Overlaps() {}

    static List<String> denied(Accounts before, KafkaPrincipal user, Collection<AclBinding> granted) {
        Accounts after = before.with(granted, List.of());
        return granted.stream()
                .filter(acl -> !allows(after, user, acl))
                .map(acl -> note("denies", user, acl))
                .toList();
    }

    static List<String> stillAllowed(Accounts before, KafkaPrincipal user, Collection<AclBinding> revoked) {
        Accounts after = before.with(List.of(), revoked);
        return revoked.stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW && allows(after, user, acl))
                .map(acl -> note("still allows", user, acl))
                .toList();
    }

    private static boolean allows(Accounts accounts, KafkaPrincipal user, AclBinding acl) {
        return new PrincipalAcls(user, acl.entry().host(), accounts.acls())
                .allows(
                        acl.entry().operation(),
                        acl.pattern().resourceType(),
                        acl.pattern().name());
    }

    private static String note(String verb, KafkaPrincipal user, AclBinding acl) {
        return "note: another ACL " + verb + " " + Right.word(acl.entry().operation()) + " on "
                + AclText.resource(acl.pattern()) + ": see 'millrace acls --user " + Principals.name(user.toString())
                + "'";
    }
}
