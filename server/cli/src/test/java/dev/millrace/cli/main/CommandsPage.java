package dev.millrace.cli.main;

import static dev.millrace.testing.Markdown.code;
import static dev.millrace.testing.Markdown.header;
import static dev.millrace.testing.Markdown.row;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.millrace.cli.command.Command;
import dev.millrace.testing.Markdown;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** Writes docs/commands.md from the commands and their help. */
final class CommandsPage {

    /** An option stands once if this many commands have it with the same help. */
    private static final int SHARING_COMMANDS_MIN = 7;

    /** An option as the help shows it. */
    private record Entry(String name, String usage, String description) {

        static Stream<Entry> of(Options options) {
            return options.getOptions().stream()
                    .map(option -> new Entry("--" + option.getLongOpt(), Help.usage(option), option.getDescription()));
        }
    }

    private final StringBuilder page = new StringBuilder();
    private final List<Entry> shared = shared();

    static String render() {
        return new CommandsPage().write();
    }

    /** Of options with one name, only the most frequent is shared, so that the name is enough to find it. */
    private static List<Entry> shared() {
        Map<Entry, Long> counts = Commands.tree().commands().stream()
                .flatMap(command -> Entry.of(command.options()))
                .collect(groupingBy(entry -> entry, LinkedHashMap::new, counting()));
        Map<String, Entry> byName = new TreeMap<>();
        counts.forEach((entry, count) -> {
            if (count >= SHARING_COMMANDS_MIN) {
                byName.merge(entry.name(), entry, (first, next) -> count > counts.get(first) ? next : first);
            }
        });
        return List.copyOf(byName.values());
    }

    private String write() {
        page.append("""
                # Commands

                This page is generated from the code. `millrace help COMMAND` prints the same text.
                The exit status is 0 on success, 1 after an error, and 2 for wrong arguments.

                """);
        overview();
        String section = "";
        for (Task task : Commands.tasks()) {
            if (!task.section().equals(section)) {
                section = task.section();
                page.append("\n## ").append(section).append('\n');
            }
            task.commands().forEach(this::command);
        }
        page.append("""

                ## Shared options

                Each command takes `--help` and `--version`, and those of the other options that its section names.

                """);
        table(Stream.concat(shared.stream(), Entry.of(Help.withHelp(new Options())))
                .toList());
        return page.toString();
    }

    private void overview() {
        page.append(header("to", "use"));
        for (Task task : Commands.tasks()) {
            page.append(row(
                    task.purpose(),
                    task.commands().stream()
                            .map(Command::name)
                            .map(name -> "[" + code(name) + "](#" + name.replace(' ', '-') + ")")
                            .collect(joining(", "))));
        }
    }

    private void command(Command command) {
        page.append("\n### %s\n\n```text\n%s\n```\n\n%s\n"
                .formatted(command.name(), Help.usage(command), sentences(command.description())));
        List<Entry> options = Entry.of(command.options()).toList();
        List<Entry> own =
                options.stream().filter(entry -> !shared.contains(entry)).toList();
        if (!own.isEmpty()) {
            page.append('\n');
            table(own);
        }
        if (own.size() < options.size()) {
            page.append("\n[Shared options](#shared-options): ")
                    .append(Markdown.codes(
                            shared.stream().filter(options::contains).map(Entry::name)))
                    .append(".\n");
        }
    }

    private void table(List<Entry> options) {
        page.append(header("option", "meaning"));
        options.forEach(entry -> page.append(row(code(entry.usage()), sentences(entry.description()))));
    }

    private static String sentences(String help) {
        return Markdown.text(help).replaceAll("(?<![\\w-])--[a-z]+(-[a-z]+)*", "`$0`");
    }
}
