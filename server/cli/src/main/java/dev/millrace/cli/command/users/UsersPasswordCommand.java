package dev.millrace.cli.command.users;

import dev.millrace.cli.command.AccountsCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace users password}: changes a password. */
public final class UsersPasswordCommand extends AccountsCommand {

    public UsersPasswordCommand() {
        super("users password", "USER", "Asks for a user's new password. The old one opens no further connection.");
    }

    @Override
    protected Options ownOptions() {
        return NewPassword.options();
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException, IOException {
        KafkaPrincipal user = user(invocation);
        ClusterAccounts accounts = accounts(cluster);
        accounts.requireKnown(user);
        // A mechanism that is left out would still take the old password. The strongest goes into the client file.
        List<ScramMechanism> mechanisms = accounts.present().mechanismsOf(user).stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        if (mechanisms.isEmpty()) {
            throw new UserError("user " + name(user) + " has no password: set one with 'millrace users add'");
        }
        Optional<Path> file = NewPassword.set(invocation, accounts, user, mechanisms);
        return new Result(
                new UserChange(name(user), null, file.map(Path::toString).orElse(null)),
                List.of("user " + name(user) + " has a new password"
                        + file.map(path -> "; the login is in " + path).orElse("")));
    }
}
