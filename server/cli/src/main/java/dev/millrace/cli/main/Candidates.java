package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.ValueOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;

/** The words that a shell offers for a value. They are an option's choices, or follow from the value's name. */
sealed interface Candidates {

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
        if (option instanceof ValueOption valued && !valued.choices().isEmpty()) {
            return new Words(valued.choices());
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
