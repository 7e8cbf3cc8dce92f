package dev.millrace.cli.command.users;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Cells;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace users add}: adds a user with a password. */
public final class UsersAddCommand extends AccountsCommand {

    public UsersAddCommand() {
        super("users add", "USER", "Adds a user, and asks for a password. 'millrace acls grant' gives rights.");
    }

    @Override
    protected Options ownOptions() {
        return NewPassword.options()
                .addOption(Command.choice(
                        "role", "ROLE", List.of("look", "operate", "administer"), "for the console and REST."))
                .addOption(Command.valued(
                                "mechanism",
                                "NAME",
                                "One of SCRAM-SHA-512, SCRAM-SHA-256. Default: yours, or the first.")
                        .oneOf(List.of("SCRAM-SHA-512", "SCRAM-SHA-256")));
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException, IOException {
        KafkaPrincipal user = user(invocation);
        String name = Principals.requireUsable(name(user));
        Optional<HttpRole> role =
                UsersRoleCommand.parse(invocation.value("role").orElse(UsersRoleCommand.NONE));
        ScramMechanism mechanism = mechanism(invocation);
        ClusterAccounts accounts = accounts(cluster);
        if (!accounts.present().mechanismsOf(user).isEmpty()) {
            throw new UserError("user " + name + " exists: change it with 'millrace users password' or 'users role'");
        }
        if (role.isPresent()) {
            accounts.requireAuthorizer();
        }
        int inherited = accounts.present().aclsOf(user).size();
        if (inherited > 0) {
            invocation.progress("note: the name " + name + " has " + Cells.count(inherited, "ACL")
                    + " already: see 'millrace acls --user " + name + "'");
        }
        Optional<Path> file = NewPassword.set(invocation, accounts, user, List.of(mechanism));
        role.ifPresent(first -> accounts.grantFirstRole(user, first));
        return new Result(
                new UserChange(
                        name,
                        role.map(HttpRole::toString).orElse(null),
                        file.map(Path::toString).orElse(null)),
                List.of("user " + name + " is added"
                        + role.map(one -> " with the role " + one).orElse("")
                        + file.map(path -> "; the login is in " + path).orElse("")));
    }

    private static ScramMechanism mechanism(Invocation invocation) throws UsageException {
        Optional<String> named = invocation.value("mechanism");
        String own = BrokerOptions.accessOrDefault(invocation).settings().getOrDefault(SaslConfigs.SASL_MECHANISM, "");
        ScramMechanism mechanism = ScramMechanism.fromMechanismName(named.orElse(own));
        if (mechanism == ScramMechanism.UNKNOWN && named.isPresent()) {
            throw new UsageException("--mechanism " + named.get() + ": expected SCRAM-SHA-512 or SCRAM-SHA-256");
        }
        return mechanism == ScramMechanism.UNKNOWN ? ScramMechanism.SCRAM_SHA_512 : mechanism;
    }
}
