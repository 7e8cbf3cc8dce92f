package dev.millrace.cli.main;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** Describes the commands to {@code completion.bash}. */
final class BashCompletion extends CompletionScript {
    static final String DIRECTIVE = "# shellcheck shell=bash";

    BashCompletion() {
        super("bash");
    }

    @Override
    String firstLine() {
        return DIRECTIVE;
    }

    @Override
    List<String> assignments(List<Subcommand> subcommands, Collection<Option> options, List<Candidates> arguments) {
        return List.of(
                array("subcommands", subcommands.stream().map(Subcommand::word)),
                array("options", options.stream().flatMap(BashCompletion::option)),
                array("operands", arguments.stream().map(BashCompletion::kind)));
    }

    private static Stream<String> option(Option option) {
        return names(option).map(name -> name + (option.hasArg() ? "=" + kind(Candidates.of(option)) : ""));
    }

    private static String kind(Candidates candidates) {
        if (candidates instanceof Candidates.Words words) {
            return "words:" + String.join(",", words.words());
        }
        return candidates instanceof Candidates.Names names
                ? "names:" + names.kind()
                : candidates.toString().toLowerCase(Locale.ROOT);
    }
}
