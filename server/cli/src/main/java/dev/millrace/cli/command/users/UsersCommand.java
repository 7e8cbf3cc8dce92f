package dev.millrace.cli.command.users;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.Accounts;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.HttpRole;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** {@code millrace users}: lists users. */
public final class UsersCommand extends AccountsCommand {

    /** @param mechanisms empty for a user without a password in the cluster */
    record User(String name, @Nullable String role, List<String> mechanisms, int acls) {}

    public UsersCommand() {
        super("users", "", "Lists the users that have a password or an ACL, with their roles.");
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) {
        ClusterAccounts accounts = accounts(cluster);
        if (!accounts.hasAuthorizer()) {
            invocation.progress("note: the cluster has no authorizer.class.name, so each user may do everything");
        }
        List<User> users = accounts.present().names().stream()
                .map(name -> summary(accounts.present(), name))
                .toList();
        var table = new TextTable("user", "role", "password", "ACLs");
        users.forEach(user -> table.add(
                user.name(),
                user.role(),
                user.mechanisms().isEmpty() ? "-" : String.join(",", user.mechanisms()),
                user.acls()));
        return new Result(users, users.isEmpty() ? List.of("no users") : table.lines());
    }

    private static User summary(Accounts accounts, String name) {
        KafkaPrincipal user = Principals.of(name);
        return new User(
                name,
                accounts.roleOf(user).map(HttpRole::toString).orElse(null),
                accounts.mechanismsOf(user).stream()
                        .map(ScramMechanism::mechanismName)
                        .toList(),
                accounts.aclsOf(user).size());
    }
}
