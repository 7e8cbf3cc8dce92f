package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Cells;
import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.groups.GroupSummary;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace groups delete}: deletes groups. */
public final class GroupsDeleteCommand extends BrokerCommand {

    public GroupsDeleteCommand() {
        super("groups delete", "NAME...", "Deletes groups without members, with their offsets.");
        needs(ResourceType.GROUP, AclOperation.DELETE);
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        List<String> names = invocation.requiredArguments("NAME");
        List<GroupSummary> deleted =
                cluster.groupChanges(invocation.has("dry-run")).delete(names);
        return changed(
                invocation,
                deleted,
                deleted.stream()
                        .map(group -> "group " + group.name() + " " + is(invocation) + " deleted with its offsets in "
                                + Cells.count(group.topics().size(), "topic"))
                        .toList());
    }
}
