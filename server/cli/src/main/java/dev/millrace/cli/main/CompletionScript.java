package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * Writes a shell's completion script: a function that describes each command in arrays, and the resource that reads them. The
 * script starts the program only for names that need a login.
 */
abstract class CompletionScript {
    private final String shell;

    CompletionScript(String shell) {
        this.shell = shell;
    }

    /** A word that can follow a command. */
    record Subcommand(String word, String description) {}

    abstract String firstLine();

    /** Returns the assignments that describe a command to the resource. */
    abstract List<String> assignments(
            List<Subcommand> subcommands, Collection<Option> options, List<Candidates> arguments);

    final String of(CommandTree tree) {
        var script = new StringBuilder(firstLine() + "\n")
                .append("# Completion of millrace, from: millrace completion " + shell + "\n\n")
                .append("_millrace_command() {\n  case $1 in\n");
        for (String name : Stream.concat(Stream.of(""), tree.names().stream()).toList()) {
            Optional<Command> command = tree.find(name);
            script.append("    " + quoted(name) + ")\n");
            assignments(
                            subcommands(tree, name),
                            Help.withHelp(command.map(Command::options).orElseGet(Options::new))
                                    .getOptions(),
                            command.map(Candidates::ofArguments).orElse(List.of(Candidates.Plain.NONE)))
                    .forEach(line -> script.append("      " + line + "\n"));
            script.append("      ;;\n");
        }
        return script.append("  esac\n}\n\n" + resource("names.sh") + "\n" + resource("completion." + shell))
                .toString();
    }

    private static List<Subcommand> subcommands(CommandTree tree, String name) {
        Stream<Subcommand> known = tree.wordsAfter(name).stream()
                .map(word -> new Subcommand(
                        word,
                        tree.find((name + " " + word).strip())
                                .map(Command::description)
                                .orElseGet(() -> String.join(", ", tree.wordsAfter(word)))));
        return name.isEmpty()
                ? Stream.concat(known, Stream.of(new Subcommand("help", "Explains a command.")))
                        .toList()
                : known.toList();
    }

    /** A short name is listed only if a value follows it, which must not count as an argument. */
    static Stream<String> names(Option option) {
        String name = "--" + option.getLongOpt();
        return option.getOpt() != null && option.hasArg() ? Stream.of(name, "-" + option.getOpt()) : Stream.of(name);
    }

    static String array(String name, Stream<String> items) {
        return items.map(CompletionScript::quoted).collect(Collectors.joining(" ", name + "=(", ")"));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(CompletionScript.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace(BashCompletion.DIRECTIVE + "\n", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
