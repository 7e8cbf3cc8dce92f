package dev.millrace.cli.main;

import dev.millrace.cli.command.ValueOption;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** Describes the commands to {@code completion.zsh}, in the syntax of {@code _describe} and {@code _arguments}. */
final class ZshCompletion extends CompletionScript {

    ZshCompletion() {
        super("zsh");
    }

    @Override
    String firstLine() {
        return "#compdef millrace";
    }

    @Override
    List<String> assignments(List<Subcommand> subcommands, Collection<Option> options, List<Candidates> arguments) {
        Stream<String> operands = IntStream.range(0, arguments.size())
                .mapToObj(i -> (i == arguments.size() - 1 ? "*" : "") + ": :" + action(arguments.get(i)));
        return List.of(
                array(
                        "subcommands",
                        subcommands.stream().map(command -> command.word() + ":" + summary(command.description()))),
                array("specs", Stream.concat(options.stream().flatMap(ZshCompletion::option), operands)));
    }

    private static Stream<String> option(Option option) {
        String repeats = option instanceof ValueOption valued && valued.isRepeatable() ? "*" : "";
        String help = "[" + escaped(summary(option.getDescription())) + "]";
        return names(option)
                .map(name -> repeats
                        + name
                        + (option.hasArg()
                                ? "=" + help + ":" + escaped(option.getArgName()) + ":" + action(Candidates.of(option))
                                : help));
    }

    private static String action(Candidates candidates) {
        if (candidates instanceof Candidates.Words words) {
            return "(" + String.join(" ", words.words()) + ")";
        }
        if (candidates instanceof Candidates.Names names) {
            return " _millrace_server_names " + names.kind();
        }
        if (candidates == Candidates.Plain.NONE) {
            return "()"; // An empty action would keep zsh from completing options in this place.
        }
        return candidates == Candidates.Plain.FOLDER ? "_files -/" : "_files";
    }

    /** Returns the first sentence without its full stop. */
    private static String summary(String description) {
        return description.split("\\.( (?=[A-Z])|$)", 2)[0];
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\:\\[\\]$`]", "\\\\$0");
    }
}
