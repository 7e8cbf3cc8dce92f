package dev.millrace.cli.command.acls;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Cells;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.ClusterAccounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace acls grant} and {@code acls deny}: add ACLs. */
public final class AclsAddCommand extends AccountsCommand {

    private final AclPermissionType permission;

    public AclsAddCommand(AclPermissionType permission) {
        super(
                permission == AclPermissionType.ALLOW ? "acls grant" : "acls deny",
                "USER",
                permission == AclPermissionType.ALLOW
                        ? "Allows operations to a user, or to '*' for all users."
                        : "Forbids operations to a user, whatever other ACLs allow.");
        this.permission = permission;
    }

    private boolean allows() {
        return permission == AclPermissionType.ALLOW;
    }

    @Override
    protected Options ownOptions() {
        return allows() ? AclOptions.changes() : AclOptions.changes().addOption(force());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        KafkaPrincipal user = user(invocation);
        Set<AclBinding> wanted = AclOptions.acls(invocation, user, permission);
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireAuthorizer();
        List<AclBinding> added = wanted.stream()
                .filter(acl -> !accounts.present().acls().contains(acl))
                .toList();
        if (!invocation.has("force")) {
            accounts.requireAdministratorAfter(added, List.of());
        }
        noteIfUnknown(invocation, accounts, user);
        if (allows() && invocation.has("consumer") && !invocation.has("group")) {
            invocation.progress("note: a consumer in a group also needs --group");
        }
        if (!invocation.has("dry-run")) {
            accounts.create(added);
        }
        if (allows()) {
            Overlaps.denied(accounts.present(), user, wanted).forEach(invocation::progress);
        }
        List<String> lines = new ArrayList<>(AclText.table(wanted));
        int existing = wanted.size() - added.size();
        lines.add(Cells.count(added.size(), "ACL")
                + (invocation.has("dry-run") ? " would be added" : " added")
                + (existing == 0 ? "" : ", " + existing + " existed"));
        return changed(invocation, AclText.json(added), lines);
    }
}
