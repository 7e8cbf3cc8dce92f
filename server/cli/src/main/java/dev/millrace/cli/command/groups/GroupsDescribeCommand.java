package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.GroupText;
import dev.millrace.cli.survey.Survey;
import dev.millrace.console.cluster.groups.GroupDetails;
import org.apache.commons.cli.Options;

/** {@code millrace groups describe}: shows one group. */
public final class GroupsDescribeCommand extends BrokerCommand {
    @Override
    public String name() {
        return "groups describe";
    }

    @Override
    public String arguments() {
        return "NAME";
    }

    @Override
    public String description() {
        return "Shows a group's members, and its offset and lag in each partition.";
    }

    @Override
    protected Options ownOptions() {
        return new Options();
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        GroupDetails group = cluster.group(invocation.requiredArgument("NAME"));
        return new Result(group, GroupText.details(group));
    }
}
