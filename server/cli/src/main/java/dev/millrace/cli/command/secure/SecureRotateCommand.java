package dev.millrace.cli.command.secure;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.Certificates;
import dev.millrace.cli.secure.SecureFolder;
import java.io.IOException;

/** {@code millrace secure rotate}: replaces the certificate authority. */
public final class SecureRotateCommand extends SecureCommand {

    public SecureRotateCommand() {
        super(
                "secure rotate",
                "trust|issue|retire",
                "Replaces the authority in three steps: trust a new one too, issue all certificates with it, retire the old one.");
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws UsageException, IOException {
        String copy = "Copy each file to its node or client.";
        return switch (invocation.argument().orElse("")) {
            case "trust" ->
                written(
                        new Certificates(folder).trustNext(),
                        copy + " All other clients need the new ca.pem too.",
                        "Restart the clients, and the nodes one by one. Then: millrace secure rotate issue");
            case "issue" ->
                written(
                        new Certificates(folder).issueByNext(days(invocation)),
                        copy + " A node needs no restart.",
                        "When all use them: millrace secure rotate retire");
            case "retire" ->
                written(
                        new Certificates(folder).retireFormer(),
                        copy + " Listeners then refuse the old authority's certificates.");
            default -> throw new UsageException("expected the step: trust, issue or retire");
        };
    }
}
