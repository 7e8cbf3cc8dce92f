package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.connect.access.Right;
import dev.millrace.operations.cluster.topics.TopicChanges;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics delete}: deletes topics. */
public final class TopicsDeleteCommand extends BrokerCommand {
    @Override
    public String name() {
        return "topics delete";
    }

    @Override
    public String arguments() {
        return "NAME...";
    }

    @Override
    public List<Right> neededRights(Invocation invocation) {
        return invocation.onArguments(AclOperation.DELETE, ResourceType.TOPIC);
    }

    @Override
    public String description() {
        return "Deletes topics with their records for good.";
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        List<String> names = names(invocation);
        List<TopicChanges.Removed> removed =
                cluster.topicChanges(invocation.has("dry-run")).delete(names);
        return changed(
                invocation,
                removed,
                removed.stream()
                        .map(topic -> "topic " + topic.name() + " " + is(invocation) + " deleted with "
                                + TopicText.contents(topic))
                        .toList());
    }
}
