package dev.millrace.cli.command.users;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.RoleAcls;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace users role}: sets a user's role. */
public final class UsersRoleCommand extends AccountsCommand {
    static final String NONE = "none";

    public UsersRoleCommand() {
        super(
                "users role",
                "USER look|operate|administer|none",
                "Sets a user's role for the console and REST. No role gives rights to records.");
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun()).addOption(force());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        List<String> arguments = invocation.arguments();
        if (arguments.size() != 2 || arguments.get(0).isEmpty()) {
            throw new UsageException("expected " + arguments());
        }
        KafkaPrincipal user = Principals.of(arguments.get(0));
        Optional<HttpRole> role = parse(arguments.get(1));
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireAuthorizer();
        List<AclBinding> former = accounts.present().aclsOf(user).stream()
                .filter(acl -> RoleAcls.roleOf(acl).isPresent())
                .toList();
        List<AclBinding> removed = former.stream()
                .filter(acl -> !RoleAcls.roleOf(acl).equals(role))
                .toList();
        // An ACL that gives the role already may be limited to a host.
        List<AclBinding> added = removed.size() < former.size()
                ? List.of()
                : role.map(one -> RoleAcls.granting(one, user)).stream().toList();
        removed.forEach(UsersRoleCommand::requireOnlyRole);
        if (!invocation.has("force")) {
            accounts.requireAdministratorAfter(added, removed);
        }
        noteIfUnknown(invocation, accounts, user);
        if (!invocation.has("dry-run")) {
            accounts.create(added);
            accounts.delete(removed);
        }
        return changed(
                invocation,
                new UserChange(name(user), arguments.get(1), null),
                List.of("the role of " + name(user) + " " + is(invocation) + " " + arguments.get(1)
                        + accounts.present()
                                .roleOf(user)
                                .filter(before -> !role.equals(Optional.of(before)))
                                .map(before -> " in place of " + before)
                                .orElse("")));
    }

    private static void requireOnlyRole(AclBinding acl) {
        if (acl.entry().operation() == AclOperation.ALL) {
            throw new UserError("the present role comes from an ACL for all operations on "
                    + AclText.resource(acl.pattern()) + ": remove it first with 'millrace acls revoke'");
        }
    }

    static Optional<HttpRole> parse(String word) throws UsageException {
        Optional<HttpRole> role = HttpRole.named(word);
        if (role.isEmpty() && !word.equals(NONE)) {
            throw new UsageException("no role " + word + ": expected look, operate, administer or " + NONE);
        }
        return role;
    }
}
