package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.operations.cluster.topics.TopicChanges;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics empty}: deletes the records of a topic. */
public final class TopicsEmptyCommand extends BrokerCommand {

    public TopicsEmptyCommand() {
        super(
                "topics empty",
                "NAME",
                "Deletes all records of a topic for good. Its settings stay, and its offsets continue.");
        needs(ResourceType.TOPIC, AclOperation.DELETE);
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        TopicChanges.Removed removed =
                cluster.topicChanges(invocation.has("dry-run")).empty(name);
        return changed(
                invocation,
                removed,
                List.of("topic " + name + " " + is(invocation) + " emptied of " + TopicText.contents(removed)));
    }
}
