package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.GroupText;
import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.groups.GroupDetails;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace groups describe}: shows one group. */
public final class GroupsDescribeCommand extends BrokerCommand {

    public GroupsDescribeCommand() {
        super("groups describe", "NAME", "Shows a group's members, and its offset and lag in each partition.");
        needs(ResourceType.GROUP, AclOperation.DESCRIBE);
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        GroupDetails group = cluster.group(invocation.requiredArgument("NAME"));
        return new Result(group, GroupText.details(group));
    }
}
