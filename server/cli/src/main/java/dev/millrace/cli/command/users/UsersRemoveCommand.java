package dev.millrace.cli.command.users;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Cells;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.ClusterAccounts;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace users remove}: removes a user's passwords and ACLs. */
public final class UsersRemoveCommand extends AccountsCommand {

    record Removed(String name, List<AclText.Entry> acls) {}

    public UsersRemoveCommand() {
        super("users remove", "USER", "Removes a user's password, role and ACLs. Asks first.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.dryRun())
                .addOption(Prompts.yes())
                .addOption(force());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        KafkaPrincipal user = user(invocation);
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireKnown(user);
        if (!invocation.has("force")) {
            accounts.requireAdministratorBeside(user);
        }
        List<AclBinding> acls = accounts.present().aclsOf(user);
        if (acls.stream().anyMatch(acl -> acl.entry().permissionType() == AclPermissionType.DENY)) {
            invocation.progress("note: the denials go too: a certificate or token for " + name(user)
                    + " then has the rights that all users have");
        }
        List<String> lines = new ArrayList<>(acls.isEmpty() ? List.of() : AclText.table(acls));
        String withAcls = " with " + Cells.count(acls.size(), "ACL");
        if (!invocation.has("dry-run")) {
            Prompts.confirm(invocation, lines, "remove user " + name(user) + withAcls);
            accounts.remove(user);
        }
        lines.add("user " + name(user) + " " + is(invocation) + " removed" + withAcls);
        return changed(invocation, new Removed(name(user), AclText.json(acls)), lines);
    }
}
