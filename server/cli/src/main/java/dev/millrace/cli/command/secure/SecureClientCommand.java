package dev.millrace.cli.command.secure;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.SecureFolder;
import java.io.IOException;
import java.util.List;

/** {@code millrace secure client}: makes a client's certificate. */
public final class SecureClientCommand extends SecureCommand {

    public SecureClientCommand() {
        super(
                "secure client",
                "USER",
                "Makes a certificate with which a client logs in as this user, without a password.");
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException {
        String user = invocation.requiredArgument("USER");
        folder.addClient(user, days(invocation));
        return written(
                List.of(folder.clientKey(user), folder.clientFile(user)),
                "It has the rights of user " + user + ": see 'millrace acls grant' and 'millrace users role'.");
    }
}
