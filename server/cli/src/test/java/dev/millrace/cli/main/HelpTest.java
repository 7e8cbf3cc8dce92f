package dev.millrace.cli.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;

class HelpTest {
    private static final List<Command> TOPICS =
            List.of(new Named("topics", "[TEXT]"), new Named("topics delete", "TOPIC"));

    private final StringWriter out = new StringWriter();
    private final Help help = new Help(new PrintWriter(out, true));

    private static final class Named extends Command {
        Named(String name, String arguments) {
            super(name, arguments, "Describes " + name + ".");
        }

        @Override
        public Options options() {
            return new Options();
        }

        @Override
        public int execute(Invocation invocation) {
            return 0;
        }
    }

    @Test
    void the_overview_names_every_command_on_one_screen() {
        help.printOverview(Commands.tasks());

        List<String> lines = out.toString().lines().toList();
        assertThat(lines)
                .hasSizeLessThan(24)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(Commands.tree().commands())
                .allSatisfy(command -> assertThat(out.toString())
                        .containsPattern("(?m)(  |^.{37}|, )" + command.name().replace(" ", " \\S*\\b") + "\\b"));
    }

    @Test
    void shows_a_command_together_with_its_subcommands() {
        help.printOverview(List.of(new Task("Data", "manage topics", TOPICS)));
        help.print("topics", new CommandTree(TOPICS));

        assertThat(out.toString())
                .contains("topics [delete]", "Usage: millrace topics [OPTION]... [TEXT]", "topics delete TOPIC");
    }

    @Test
    void another_word_than_a_subcommand_is_an_argument_if_the_command_takes_one() {
        var withArgument = new CommandTree(TOPICS);
        var without = new CommandTree(List.of(new Named("topics", ""), TOPICS.get(1)));

        assertThat(withArgument.isSubcommand("topics", "delete")).isTrue();
        assertThat(withArgument.isSubcommand("topics", "orders")).isFalse();
        assertThat(without.isSubcommand("topics", "delte")).isTrue();
        assertThat(without.isSubcommand("topics", "--all")).isFalse();
    }
}
