package dev.millrace.cli.command.acls;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.AclText;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.PrincipalAcls;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;

/** {@code millrace acls}: lists ACLs. */
public final class AclsCommand extends AccountsCommand {

    public AclsCommand() {
        super("acls", "", "Lists the ACLs. With a user or a resource: those that apply, also by a prefix or '*'.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued("user", "USER", "A user."))
                .addOptions(AclOptions.resources());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        Optional<List<String>> principals =
                invocation.value("user").map(name -> List.of(Principals.of(name).toString(), PrincipalAcls.ALL_USERS));
        List<ResourcePatternFilter> resources = AclOptions.resources(invocation, false).stream()
                .map(named -> new ResourcePatternFilter(named.resourceType(), named.name(), PatternType.MATCH))
                .toList();
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireAuthorizer();
        List<AclBinding> acls = accounts.present().acls().stream()
                .filter(acl -> principals.isEmpty()
                        || principals.get().contains(acl.entry().principal()))
                .filter(acl -> resources.isEmpty() || resources.stream().anyMatch(one -> one.matches(acl.pattern())))
                .toList();
        return new Result(AclText.json(acls), acls.isEmpty() ? List.of("no ACLs") : AclText.table(acls));
    }
}
