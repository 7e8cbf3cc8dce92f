package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.cli.Option;

/** The words that a shell offers for a value. They follow from the value's name and description in the help. */
sealed interface Candidates {

    /** Finds the choices at the start of a description such as {@code text or json: the format}, or {@code One of a, b.} */
    Pattern CHOICES = Pattern.compile("^(?:([a-z-]+(?:, [a-z-]+)* or [a-z-]+)|One of ([\\w-]+(?:, [\\w-]+)+))[:.]");

    /** Candidates that need no further facts. */
    enum Plain implements Candidates {
        NONE,
        FILE,
        FOLDER
    }

    record Words(List<String> words) implements Candidates {}

    /** Names that a server lists below {@code /console/api/names}. */
    record Names(String kind) implements Candidates {}

    static Candidates of(Option option) {
        Matcher choices = CHOICES.matcher(option.getDescription());
        if (choices.find()) {
            String words = Objects.requireNonNullElse(choices.group(1), choices.group(2));
            return new Words(List.of(words.split(", | or ", -1)));
        }
        return option.getLongOpt().equals("deployment") ? new Names("deployments") : named(option.getArgName());
    }

    /** Returns the candidates for each of a command's arguments. The last entry stands for all further arguments. */
    static List<Candidates> ofArguments(Command command) {
        List<Candidates> all = new ArrayList<>();
        for (String argument : command.arguments().split(" ", -1)) {
            String name = argument.replaceAll("[\\[\\].]", "");
            if (name.contains("|")) {
                all.add(new Words(List.of(name.split("\\|", -1))));
            } else if (!name.isEmpty()) {
                all.add(ofArgument(command.name().split(" ", 2)[0], name));
            }
        }
        if (!command.arguments().matches(".*\\.\\.\\.]?")) {
            all.add(Plain.NONE);
        }
        return all;
    }

    /** Some names of arguments have their meaning from the command's first word. */
    private static Candidates ofArgument(String word, String name) {
        if (word.equals("copy")) {
            return Plain.FILE;
        }
        if (!name.equals("NAME")) {
            return named(name);
        }
        return switch (word) {
            case "topics", "groups" -> new Names(word);
            case "offsets" -> new Names("connectors");
            default -> new Names("deployed");
        };
    }

    private static Candidates named(String name) {
        return switch (name) {
            case "FILE", "PATH", "PIPELINE" -> Plain.FILE;
            case "FOLDER" -> Plain.FOLDER;
            case "TOPIC" -> new Names("topics");
            case "GROUP" -> new Names("groups");
            case "SUBJECT" -> new Names("subjects");
            case "CONNECTOR" -> new Names("connectors");
            default -> Plain.NONE;
        };
    }
}
