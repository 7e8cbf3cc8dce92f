package dev.millrace.cli.command.secure;

import dev.millrace.cli.TextTable;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.secure.Certificates;
import dev.millrace.cli.secure.SecureFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code millrace secure status}: lists the certificates of a folder. */
public final class SecureStatusCommand extends SecureCommand {

    public SecureStatusCommand() {
        super("secure status", "", "Lists the certificates in the folder, and when they expire.");
    }

    @Override
    protected Options ownOptions() {
        return new Options();
    }

    @Override
    Result run(Invocation invocation, SecureFolder folder) throws IOException {
        var certificates = new Certificates(folder);
        List<Certificates.Entry> entries = certificates.list();
        var table = new TextTable("file", "expires", "hosts");
        entries.forEach(entry ->
                table.add(entry.file(), entry.expires().replaceFirst("T.*", ""), String.join(",", entry.hosts())));
        List<String> lines = new ArrayList<>(table.lines());
        certificates
                .nextStep()
                .ifPresent(step ->
                        lines.add("a rotation is under way; its next step is 'millrace secure rotate " + step + "'"));
        return new Result(entries, lines);
    }
}
