package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.Description;
import org.apache.commons.cli.Options;

/** {@code millrace describe}: shows one connector in detail. */
final class DescribeCommand extends RestCommand {
    @Override
    public String name() {
        return "describe";
    }

    @Override
    public String arguments() {
        return "NAME";
    }

    @Override
    public String description() {
        return "Shows a connector's config, and the state, progress and failures of its tasks.";
    }

    @Override
    Options ownOptions() {
        return new Options().addOption(Command.flag("trace", "Show the whole stack trace of each failure."));
    }

    @Override
    Result run(Invocation invocation, RestClient client) throws UsageException {
        Description description = Description.read(client, invocation.requiredArgument("NAME"));
        return new Result(description, description.lines(invocation.has("trace")));
    }
}
