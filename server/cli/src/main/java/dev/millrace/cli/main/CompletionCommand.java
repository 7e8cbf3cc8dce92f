package dev.millrace.cli.main;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.server.TerminalText;
import java.time.Duration;
import java.util.Optional;
import org.apache.commons.cli.Options;

/** {@code millrace completion}: prints a shell's completion script. */
final class CompletionCommand extends Command {

    private static final Duration NAMES_TIMEOUT = Duration.ofSeconds(3);

    CompletionCommand() {
        super(
                "completion",
                "bash|zsh",
                "Prints the script that completes commands, options, files and names in a shell. For bash, save it as"
                        + " ~/.local/share/bash-completion/completions/millrace; for zsh, as _millrace in a folder of fpath.");
    }

    @Override
    public Options options() {
        return new Options()
                .addOption(Command.valued(
                        "names", "KIND", "For the script: print the server's names of this kind, such as topics."))
                .addOption(RestCommand.urlOption())
                .addOption(BrokerOptions.commandConfig());
    }

    @Override
    public int execute(Invocation invocation) throws UsageException {
        Optional<String> kind = invocation.value("names");
        if (kind.isPresent()) {
            printNames(kind.get(), invocation);
            return 0;
        }
        String shell =
                invocation.argument().orElseThrow(() -> new UsageException("no shell given: expected bash or zsh"));
        CompletionScript script = switch (shell) {
            case "bash" -> new BashCompletion();
            case "zsh" -> new ZshCompletion();
            default -> throw new UsageException("no completion for " + shell + ": expected bash or zsh");
        };
        invocation.out().print(script.of(Commands.tree()));
        return 0;
    }

    /** The default address may be that of another cluster than the login's. */
    private static void printNames(String kind, Invocation invocation) throws UsageException {
        if (RestCommand.namedUrl(invocation).isPresent()) {
            RestCommand.client(invocation)
                    .text("/console/api/names" + RestClient.path(kind), NAMES_TIMEOUT)
                    .lines()
                    .forEach(name -> invocation.out().println(TerminalText.line(name)));
        }
    }
}
