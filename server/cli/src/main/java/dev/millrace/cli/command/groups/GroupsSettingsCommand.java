package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.operations.cluster.Setting;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace groups settings}: lists the settings of a group. */
public final class GroupsSettingsCommand extends BrokerCommand {

    public GroupsSettingsCommand() {
        super("groups settings", "NAME", "Lists the settings of a group, the changed ones first.");
        needs(ResourceType.GROUP, AclOperation.DESCRIBE_CONFIGS);
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        List<Setting> settings = cluster.groupChanges(true).settings(invocation.requiredArgument("NAME"));
        return new Result(settings, TopicText.settings(settings));
    }
}
