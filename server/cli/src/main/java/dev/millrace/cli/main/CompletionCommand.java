package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import org.apache.commons.cli.Options;

/** {@code millrace completion}: prints a shell's completion script. */
final class CompletionCommand implements Command {

    @Override
    public String name() {
        return "completion";
    }

    @Override
    public String arguments() {
        return "bash|zsh";
    }

    @Override
    public String description() {
        return "Prints the script that completes commands, options, files and names in a shell. For bash, save it as"
                + " ~/.local/share/bash-completion/completions/millrace; for zsh, as _millrace in a folder of fpath.";
    }

    @Override
    public Options options() {
        return new Options();
    }

    @Override
    public int execute(Invocation invocation) throws UsageException {
        String shell =
                invocation.argument().orElseThrow(() -> new UsageException("no shell given: expected bash or zsh"));
        CompletionScript script =
                switch (shell) {
                    case "bash" -> new BashCompletion();
                    case "zsh" -> new ZshCompletion();
                    default -> throw new UsageException("no completion for " + shell + ": expected bash or zsh");
                };
        invocation.out().print(script.of(Commands.tree()));
        return 0;
    }
}
