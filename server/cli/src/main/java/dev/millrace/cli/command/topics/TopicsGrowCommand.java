package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Cells;
import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.topics.TopicChanges;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics grow}: adds partitions. */
public final class TopicsGrowCommand extends BrokerCommand {

    public TopicsGrowCommand() {
        super(
                "topics grow",
                "NAME",
                "Adds partitions to a topic. A key's new records may then go to another partition than its old ones.");
        needs(ResourceType.TOPIC, AclOperation.ALTER);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued("partitions", "NUMBER", "The number of partitions in all."))
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        int partitions = invocation
                .number("partitions", 1)
                .orElseThrow(() -> new UsageException("--partitions is missing: name the new number"));
        TopicChanges.Grown grown =
                cluster.topicChanges(invocation.has("dry-run")).grow(name, partitions);
        return changed(
                invocation,
                grown,
                List.of(
                        grown.from() == grown.to()
                                ? "topic " + name + " has " + Cells.count(partitions, "partition") + " already"
                                : "topic " + name + " " + is(invocation) + " grown from " + grown.from() + " to "
                                        + grown.to() + " partitions"));
    }
}
