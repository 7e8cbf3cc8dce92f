package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.help.TextHelpAppendable;

/** Prints the text of {@code --help}. */
final class Help {

    private static final int COLUMNS = 80;
    private static final int INDENT = 6;

    private final PrintWriter out;

    Help(PrintWriter out) {
        this.out = out;
    }

    /** Returns the options with those that all commands share. */
    static Options withHelp(Options options) {
        return options.addOption(Option.builder("h")
                        .longOpt("help")
                        .desc("Show this help and end.")
                        .get())
                .addOption(Option.builder("V")
                        .longOpt("version")
                        .desc("Show the version and end.")
                        .get());
    }

    static String usage(Command command) {
        return ("millrace " + command.name() + " [OPTION]... " + command.arguments()).strip();
    }

    static String usage(Option option) {
        return (option.getOpt() == null ? "" : "-" + option.getOpt() + ", ")
                + "--" + option.getLongOpt()
                + (option.hasArg() ? " " + option.getArgName() : "");
    }

    /** Prints all commands on one screen. */
    void printOverview(List<Task> tasks) {
        out.println("Usage: millrace COMMAND [OPTION]... [ARGUMENT]...");
        out.println("Data pipelines on a log: a Kafka-compatible broker, Connect and streams in one.");
        String section = "";
        for (Task task : tasks) {
            if (!task.commands().isEmpty()) {
                String heading = task.section().equals(section) ? "" : task.section();
                out.printf("%-8s %-27s %s%n", heading, task.purpose(), synopsis(new CommandTree(task.commands())));
                section = task.section();
            }
        }
        out.println("millrace help COMMAND explains a command. millrace --version shows the version.");
    }

    /** Prints the command with this name, if there is one, and its subcommands. */
    void print(String name, CommandTree tree) {
        List<Command> subcommands = tree.below(name);
        tree.find(name).ifPresent(command -> {
            print(command);
            if (!subcommands.isEmpty()) {
                out.println();
            }
        });
        if (!subcommands.isEmpty()) {
            out.println("Usage: millrace " + name + " COMMAND [OPTION]... [ARGUMENT]...");
            subcommands.forEach(
                    command -> printItem((command.name() + " " + command.arguments()).strip(), command.description()));
            out.println();
            out.println("millrace help " + name + " COMMAND explains a command.");
        }
    }

    private void print(Command command) {
        out.println("Usage: " + usage(command));
        print(0, command.description());
        printOptions(withHelp(command.options()));
    }

    /** Returns a list such as {@code get, dlq list|show}. Brackets enclose the subcommands of a word that also works alone. */
    private static String synopsis(CommandTree tree) {
        return tree.wordsAfter("").stream()
                .map(word -> {
                    String choices = String.join("|", tree.wordsAfter(word));
                    if (choices.isEmpty()) {
                        return word;
                    }
                    return word + " " + (tree.find(word).isPresent() ? "[" + choices + "]" : choices);
                })
                .collect(Collectors.joining(", "));
    }

    private void printOptions(Options options) {
        for (Option option : options.getOptions()) {
            printItem(usage(option), option.getDescription());
        }
    }

    private void printItem(String item, String description) {
        out.println();
        out.println("  " + item);
        print(INDENT, description);
    }

    private void print(int indent, String text) {
        var wrapping = new TextHelpAppendable(out);
        wrapping.setMaxWidth(COLUMNS);
        wrapping.setLeftPad(indent);
        wrapping.setIndent(0);
        try {
            wrapping.printWrapped(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
