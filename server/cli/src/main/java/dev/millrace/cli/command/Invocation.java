package dev.millrace.cli.command;

import dev.millrace.cli.access.LoginFile;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The options and arguments of a command, and its output. */
public final class Invocation {

    private final CommandLine line;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Environment environment;
    private @Nullable LoginFile login;

    public Invocation(CommandLine line, PrintWriter out, PrintWriter err) {
        this(line, out, err, Environment.ofProcess());
    }

    public Invocation(CommandLine line, PrintWriter out, PrintWriter err, Environment environment) {
        this.line = line;
        this.out = out;
        this.err = err;
        this.environment = environment;
    }

    public Path workingFolder() {
        return environment.folder();
    }

    /** Returns the path that an argument names. A relative one begins in the working folder. */
    public Path path(String argument) {
        return workingFolder().resolve(argument);
    }

    /** Returns the value of an environment variable. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.variables().get(name));
    }

    public PrintWriter out() {
        return out;
    }

    public PrintWriter err() {
        return err;
    }

    public boolean has(String option) {
        return line.hasOption(option);
    }

    /** Returns the value of an option that may be given once. */
    public Optional<String> value(String option) throws UsageException {
        List<String> values = values(option);
        if (values.size() > 1) {
            throw new UsageException(
                    "--" + option + " is given " + values.size() + " times: " + String.join(", ", values));
        }
        return values.stream().findFirst();
    }

    /** Returns the values of an option that may be given several times. */
    public List<String> values(String option) {
        String[] values = line.getOptionValues(option);
        return values == null ? List.of() : List.of(values);
    }

    /** Returns the whole number of an option that may be given once. */
    public Optional<Integer> number(String option, int min) throws UsageException {
        Optional<String> value = value(option);
        return value.isEmpty() ? Optional.empty() : Optional.of(parseNumber(option, value.get(), min));
    }

    /** Returns the whole numbers of an option that may be given several times. */
    public List<Integer> numbers(String option, int min) throws UsageException {
        List<Integer> numbers = new ArrayList<>();
        for (String value : values(option)) {
            numbers.add(parseNumber(option, value, min));
        }
        return numbers;
    }

    private static int parseNumber(String option, String value, int min) throws UsageException {
        if (!value.matches("\\d{1,10}") || Long.parseLong(value) < min || Long.parseLong(value) > Integer.MAX_VALUE) {
            throw new UsageException(
                    "--" + option + " " + value + ": expected a whole number from " + min + " to " + Integer.MAX_VALUE);
        }
        return Integer.parseInt(value);
    }

    /** Returns whether {@code --output} asks for JSON. */
    public boolean wantsJson() throws UsageException {
        String output = value("output").orElse("text");
        return switch (output) {
            case "json" -> true;
            case "text" -> false;
            default -> throw new UsageException("--output " + output + ": expected text or json");
        };
    }

    /** Returns the values of an option in the form {@code NAME=VALUE}. */
    public Map<String, String> assignments(String option) throws UsageException {
        Map<String, String> assigned = new LinkedHashMap<>();
        for (String value : values(option)) {
            int equals = value.indexOf('=');
            if (equals <= 0) {
                throw new UsageException("--" + option + " " + value + ": expected NAME=VALUE");
            }
            assigned.put(value.substring(0, equals), value.substring(equals + 1));
        }
        return assigned;
    }

    /** Returns the file of {@code --command-config}, or else of the environment. Reads it at the first call. */
    public LoginFile login() throws UsageException {
        if (login == null) {
            login = value("command-config")
                    .or(() -> variable(LoginFile.VARIABLE).filter(file -> !file.isEmpty()))
                    .map(file -> LoginFile.read(path(file)))
                    .orElse(LoginFile.NONE);
            login.warning().ifPresent(warning -> progress("warning: " + warning));
        }
        return login;
    }

    /** Names the rights that the command's login needs, and the commands that grant them. */
    public String needs(List<Right> rights) {
        return Optional.ofNullable(login)
                .flatMap(LoginFile::user)
                .map(user -> new Login(user, user))
                .orElse(Login.unnamed("your login"))
                .needs(rights);
    }

    /** Returns an operation on each topic or group that the arguments name. */
    public List<Right> onArguments(AclOperation operation, ResourceType type) {
        return arguments().stream()
                .map(name -> new Right(operation, type, name))
                .toList();
    }

    /** Prints a line of progress on standard error. */
    public void progress(String text) {
        err.println(TerminalText.line(text));
        err.flush();
    }

    /** Returns all arguments after the options. */
    public List<String> arguments() {
        return List.copyOf(line.getArgList());
    }

    /** Returns all arguments, of which help shows the first under this name. */
    public List<String> requiredArguments(String name) throws UsageException {
        if (arguments().isEmpty() || arguments().getFirst().isEmpty()) {
            throw new UsageException("no " + name + " given");
        }
        return arguments();
    }

    /** Returns the only argument, which help shows under this name. */
    public String requiredArgument(String name) throws UsageException {
        return argument()
                .filter(given -> !given.isEmpty())
                .orElseThrow(() -> new UsageException("no " + name + " given"));
    }

    /** Returns the argument after the options, if there is one. */
    public Optional<String> argument() throws UsageException {
        List<String> arguments = line.getArgList();
        if (arguments.size() > 1) {
            throw new UsageException("one argument too many: " + arguments.get(1));
        }
        return arguments.stream().findFirst();
    }
}
