package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.connect.access.Right;
import dev.millrace.operations.cluster.topics.TopicChanges;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics configure}: changes the settings of a topic. */
public final class TopicsConfigureCommand extends BrokerCommand {

    public TopicsConfigureCommand() {
        super("topics configure", "NAME", "Changes settings of a topic, all or none.");
    }

    @Override
    public List<Right> neededRights(Invocation invocation) {
        return invocation.onArguments(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.repeated("set", "SETTING=VALUE", "A new value."))
                .addOption(Command.repeated("unset", "SETTING", "A setting that returns to its default."))
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        Map<String, String> set = invocation.assignments("set");
        List<String> unset = invocation.values("unset");
        if (set.isEmpty() && unset.isEmpty()) {
            throw new UsageException("--set or --unset is missing: name a setting");
        }
        List<TopicChanges.SettingChange> changes =
                cluster.topicChanges(invocation.has("dry-run")).configure(name, set, unset);
        List<String> lines = changes.stream()
                .map(change -> change.name() + ": " + Objects.toString(change.from(), "none") + " -> "
                        + Objects.toString(change.to(), "the default"))
                .toList();
        return changed(
                invocation,
                changes,
                lines.isEmpty() ? List.of("topic " + name + " has these settings already") : lines);
    }
}
