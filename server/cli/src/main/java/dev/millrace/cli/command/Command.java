package dev.millrace.cli.command;

import dev.millrace.connect.access.Right;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** A command of {@code millrace}. Stateless: one object serves any number of calls. */
public abstract class Command {
    private final String name;
    private final String arguments;
    private final String description;
    private ResourceType resource = ResourceType.CLUSTER;
    private List<AclOperation> operations = List.of();

    /**
     * Creates a command with its entry in the help.
     *
     * @param arguments those after the options; empty for none
     * @param description one sentence
     */
    protected Command(String name, String arguments, String description) {
        this.name = name;
        this.arguments = arguments;
        this.description = description;
    }

    public final String name() {
        return name;
    }

    public final String arguments() {
        return arguments;
    }

    public final String description() {
        return description;
    }

    /** Returns a new set of options, since a parser changes it. */
    public abstract Options options();

    /**
     * Runs the command.
     *
     * @return the exit status
     * @throws UsageException when the arguments are wrong
     * @throws Exception any other error; its message is shown
     */
    public abstract int execute(Invocation invocation) throws Exception;

    /** Returns whether the arguments are free text, whose words may look like options. */
    public boolean takesText() {
        return false;
    }

    /** Returns the ACLs that this call needs, for the error if the brokers refuse it. Empty if it can't tell. */
    public List<Right> neededRights(Invocation invocation) {
        return operations.stream()
                .flatMap(operation -> resource == ResourceType.CLUSTER
                        ? Stream.of(Right.onCluster(operation))
                        : invocation.onArguments(operation, resource).stream())
                .toList();
    }

    /** Declares the ACLs of a command, on the cluster or on each topic or group in its arguments. Constructors only. */
    protected final void needs(ResourceType type, AclOperation... needed) {
        resource = type;
        operations = List.of(needed);
    }

    /** Returns an option without a value. */
    public static Option flag(String name, String description) {
        return Option.builder().longOpt(name).desc(description).get();
    }

    /** Returns an option without a value that also has a short name, such as {@code -f}. */
    public static Option flag(char letter, String name, String description) {
        return new Option(String.valueOf(letter), name, false, description);
    }

    /** Returns the option of commands that can show their changes first. */
    public static Option dryRun() {
        return flag("dry-run", "Show the changes, and make none.");
    }

    /** Returns an option with a value that also has a short name, such as {@code -n}. */
    public static ValueOption valued(char letter, String name, String value, String description) {
        return new ValueOption(String.valueOf(letter), name, value, description);
    }

    /** Returns an option with a value, such as {@code --set VARIABLE=VALUE}. */
    public static ValueOption valued(String name, String value, String description) {
        return new ValueOption(null, name, value, description);
    }

    /** Returns an option that may be given several times. */
    public static Option repeated(String name, String value, String description) {
        return valued(name, value, description).repeatable();
    }

    /** Returns the option for {@link Invocation#wantsJson}. */
    public static Option output(String description) {
        return choice("output", "FORMAT", List.of("text", "json"), description + " Default: text.");
    }

    /** Returns an option whose help starts with its possible values. */
    public static Option choice(String name, String value, List<String> words, String description) {
        return valued(name, value, alternatives(words) + ": " + description).oneOf(words);
    }

    static String alternatives(List<String> words) {
        return String.join(", ", words).replaceFirst(", ([^,]*)$", " or $1");
    }
}
