package dev.millrace.cli.main;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Environment;
import dev.millrace.cli.command.ErrorLine;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.server.WarmUpCommand;
import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.rows.NearestName;
import dev.millrace.server.TerminalText;
import dev.millrace.server.logging.Logs;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.apache.commons.cli.AlreadySelectedException;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.MissingArgumentException;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.UnrecognizedOptionException;

/** Parses the command line and runs the command. Errors become one line and an exit status. */
public final class Millrace {

    private static final String VERSION = "millrace 0.1.0";
    private static final String WARM_UP = "warm-up";

    private final CommandTree commands = Commands.tree();
    private final PrintWriter out;
    private final PrintWriter err;
    private final Environment environment;

    public Millrace(PrintWriter out, PrintWriter err) {
        this(out, err, Environment.ofProcess());
    }

    public Millrace(PrintWriter out, PrintWriter err, Environment environment) {
        this.out = out;
        this.err = err;
        this.environment = environment;
    }

    /** Returns a command line that prints to standard output and standard error. */
    public static Millrace ofProcess() {
        return new Millrace(
                new PrintWriter(System.out, true, Charset.defaultCharset()),
                new PrintWriter(System.err, true, Charset.defaultCharset()));
    }

    /**
     * Runs a command to its end. Classes that plugins and jobs lack cause an Error, which is reported like an exception.
     *
     * @return the exit status: 0, 1 for a failed command, 2 for wrong arguments
     */
    public int execute(String... arguments) {
        Logs.toStandardError();
        try {
            return dispatch(joinName(arguments));
        } catch (Exception | Error e) {
            ErrorLine.print(err, e);
            return 1;
        } finally {
            out.flush();
        }
    }

    /** Makes one argument of a command's name that has two words. */
    private String[] joinName(String... arguments) {
        if (arguments.length < 2 || !commands.isSubcommand(arguments[0], arguments[1])) {
            return arguments;
        }
        String[] joined = Arrays.copyOfRange(arguments, 1, arguments.length);
        joined[0] = arguments[0] + " " + arguments[1];
        return joined;
    }

    private int dispatch(String... arguments) throws Exception {
        String first = arguments.length == 0 ? "" : arguments[0];
        String[] rest = Arrays.copyOfRange(arguments, Math.min(1, arguments.length), arguments.length);
        String asked = "millrace";
        try {
            return switch (first) {
                case "" -> throw new UsageException("no command given");
                case "-h", "--help" -> {
                    help();
                    yield 0;
                }
                case "-V", "--version" -> {
                    out.println(VERSION);
                    yield 0;
                }
                case "help" -> {
                    help(joinName(rest));
                    yield 0;
                }
                case WARM_UP -> execute(new WarmUpCommand(), rest);
                default -> {
                    if (commands.find(first).isEmpty() && !commands.below(first).isEmpty()) {
                        yield helpForGroup(first, List.of(rest));
                    }
                    Command command = commands.find(first).orElseThrow(() -> unknown(first));
                    asked = "millrace " + first;
                    yield execute(command, rest);
                }
            };
        } catch (UsageException e) {
            err.println("millrace: " + TerminalText.line(String.valueOf(e.getMessage())));
            err.println("Try '" + asked + " --help'.");
            err.flush();
            return 2;
        }
    }

    private int execute(Command command, String... arguments) throws Exception {
        CommandLine line = parse(command, arguments);
        if (line.hasOption("help")) {
            new Help(out).print(command.name(), commands);
            return 0;
        }
        if (line.hasOption("version")) {
            out.println(VERSION);
            return 0;
        }
        var invocation = new Invocation(line, out, err, environment);
        warnOfPasswords(invocation);
        if (command.arguments().isEmpty() && !invocation.arguments().isEmpty()) {
            throw new UsageException(
                    "one argument too many: " + invocation.arguments().get(0));
        }
        try {
            return command.execute(invocation);
        } catch (RuntimeException e) {
            throw MissingAclException.of(e, refusal -> invocation.needs(command.neededRights(invocation)))
                    .map(RuntimeException.class::cast)
                    .orElse(e);
        }
    }

    /** Never repeats the value. */
    private static void warnOfPasswords(Invocation invocation) {
        for (String option : List.of("override", "url", "schema-registry-url")) {
            for (String value : invocation.values(option)) {
                String[] setting = option.equals("override") ? value.split("=", 2) : new String[] {"", value};
                if (setting.length == 2 && LiteralSecrets.BY_NAME.isWrittenOut(setting[0].strip(), setting[1])) {
                    invocation.progress("warning: --" + (option + " " + setting[0]).strip()
                            + " has a password, and other users of this machine can read arguments: move it to a file");
                }
            }
        }
    }

    private int helpForGroup(String word, List<String> arguments) throws UsageException {
        if (!arguments.contains("--help") && !arguments.contains("-h")) {
            String names = String.join(", ", commands.wordsAfter(word));
            throw new UsageException(
                    word + " lacks its command: expected " + names.replaceFirst(", ([^,]*)$", " or $1"));
        }
        help(word);
        return 0;
    }

    private void help(String... names) throws UsageException {
        if (names.length == 0) {
            new Help(out).printOverview(Commands.tasks());
        } else if (commands.names().contains(names[0])) {
            new Help(out).print(names[0], commands);
        } else {
            throw unknown(names[0]);
        }
    }

    private UsageException unknown(String name) {
        return new UsageException(
                (name.startsWith("-") ? "no option " : "no command ") + name + meant("", name, commands.names()));
    }

    private static CommandLine parse(Command command, String... arguments) throws UsageException {
        Options options = Help.withHelp(command.options());
        try {
            return DefaultParser.builder()
                    .setAllowPartialMatching(false)
                    .setStripLeadingAndTrailingQuotes(false)
                    .get()
                    .parse(options, arguments, command.takesText());
        } catch (UnrecognizedOptionException e) {
            String option = e.getOption().split("=", 2)[0];
            List<String> names =
                    options.getOptions().stream().map(Option::getLongOpt).toList();
            throw new UsageException("no option " + option + meant("--", option.replaceFirst("^-+", ""), names));
        } catch (MissingArgumentException e) {
            throw new UsageException("--" + e.getOption().getLongOpt() + " lacks its "
                    + e.getOption().getArgName());
        } catch (AlreadySelectedException e) {
            throw new UsageException("--" + e.getOption().getLongOpt() + " and --"
                    + e.getOptionGroup().getSelected() + " exclude each other");
        } catch (ParseException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private static String meant(String prefix, String name, Collection<String> known) {
        return NearestName.of(name, known)
                .map(nearest -> "; did you mean " + prefix + nearest + "?")
                .orElse("");
    }
}
