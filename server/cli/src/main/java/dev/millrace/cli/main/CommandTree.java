package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds commands by their names of one or two words. */
record CommandTree(List<Command> commands) {

    Optional<Command> find(String name) {
        return commands.stream().filter(command -> command.name().equals(name)).findFirst();
    }

    /** Returns the commands whose name has two words and starts with this one. */
    List<Command> below(String word) {
        return commands.stream()
                .filter(command -> command.name().startsWith(word + " "))
                .toList();
    }

    /** Returns the words that can follow a name; for an empty name, the first words. */
    List<String> wordsAfter(String name) {
        String prefix = name.isEmpty() ? "" : name + " ";
        return commands.stream()
                .map(Command::name)
                .filter(known -> known.startsWith(prefix))
                .map(known -> known.substring(prefix.length()).split(" ", 2)[0])
                .distinct()
                .toList();
    }

    /** Returns the names of all commands, and their first words. */
    List<String> names() {
        return Stream.concat(wordsAfter("").stream(), commands.stream().map(Command::name))
                .distinct()
                .toList();
    }

    /** Returns whether the second word is meant as a subcommand, and not as an argument of the first. */
    boolean isSubcommand(String first, String second) {
        if (below(first).isEmpty() || second.startsWith("-")) {
            return false;
        }
        return find(first + " " + second).isPresent()
                || find(first).map(alone -> alone.arguments().isEmpty()).orElse(true);
    }
}
