package dev.millrace.cli.command;

import dev.millrace.cli.survey.Survey;
import dev.millrace.server.logging.Logs;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** A command that asks the brokers of any cluster. */
public abstract class BrokerCommand extends ResultCommand {

    protected BrokerCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    protected abstract Result run(Invocation invocation, Survey cluster) throws Exception;

    @Override
    public final Options options() {
        return BrokerOptions.addTo(super.options());
    }

    @Override
    protected final Result run(Invocation invocation) throws Exception {
        Logs.hideClientRetries();
        try (var cluster = new Survey(BrokerOptions.accessOrDefault(invocation), invocation::progress)) {
            return run(invocation, cluster);
        }
    }

    /** Returns the result of a change, with a note if it was a dry run. */
    protected static Result changed(Invocation invocation, Object json, List<String> lines) {
        return new Result(
                json,
                invocation.has("dry-run")
                        ? Stream.concat(lines.stream(), Stream.of("dry run: nothing is changed"))
                                .toList()
                        : lines);
    }

    /** Returns {@code is}, or for a dry run {@code would be}. */
    protected static String is(Invocation invocation) {
        return invocation.has("dry-run") ? "would be" : "is";
    }
}
