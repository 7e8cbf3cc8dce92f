package dev.millrace.cli.command.acls;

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
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace acls revoke}: removes ACLs. */
public final class AclsRevokeCommand extends AccountsCommand {

    public AclsRevokeCommand() {
        super("acls revoke", "USER", "Undoes a grant; without operations, all grants on the resources. Asks first.");
    }

    @Override
    protected Options ownOptions() {
        return AclOptions.changes()
                .addOption(Command.flag("deny", "Undo a denial instead."))
                .addOption(Prompts.yes())
                .addOption(force());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        KafkaPrincipal user = user(invocation);
        List<AclBindingFilter> filters = filters(invocation, user);
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireAuthorizer();
        List<AclBinding> removed = accounts.present().acls().stream()
                .filter(acl -> filters.stream().anyMatch(filter -> filter.matches(acl)))
                .toList();
        if (removed.isEmpty()) {
            throw new UserError(name(user) + " has no such ACL: see 'millrace acls --user " + name(user)
                    + "', and add --prefix for a prefix or --deny for a denial");
        }
        if (!invocation.has("force")) {
            accounts.requireAdministratorAfter(List.of(), removed);
        }
        List<String> lines = new ArrayList<>(AclText.table(removed));
        String count = Cells.count(removed.size(), "ACL");
        if (!invocation.has("dry-run")) {
            Prompts.confirm(invocation, lines, "remove " + count);
            accounts.delete(removed);
        }
        Overlaps.stillAllowed(accounts.present(), user, removed).forEach(invocation::progress);
        lines.add(count + (invocation.has("dry-run") ? " would be removed" : " removed"));
        return changed(invocation, AclText.json(removed), lines);
    }

    /** Matches the ACLs of all hosts unless one is named. */
    private static List<AclBindingFilter> filters(Invocation invocation, KafkaPrincipal user) throws UsageException {
        AclPermissionType permission = invocation.has("deny") ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        String host = AclOptions.host(invocation).orElse(null);
        List<ResourcePattern> resources = AclOptions.resources(invocation, invocation.has("prefix"));
        if (resources.isEmpty() || AclOptions.namesOperations(invocation)) {
            return AclOptions.acls(invocation, user, permission).stream()
                    .map(acl -> new AclBindingFilter(
                            acl.pattern().toFilter(),
                            new AccessControlEntryFilter(
                                    user.toString(), host, acl.entry().operation(), permission)))
                    .toList();
        }
        var anyOperation = new AccessControlEntryFilter(user.toString(), host, AclOperation.ANY, permission);
        return resources.stream()
                .map(resource -> new AclBindingFilter(resource.toFilter(), anyOperation))
                .toList();
    }
}
