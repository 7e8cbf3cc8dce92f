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
import java.util.Map;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics create}: creates a topic. */
public final class TopicsCreateCommand extends BrokerCommand {

    public TopicsCreateCommand() {
        super("topics create", "NAME", "Creates a topic.");
        needs(ResourceType.TOPIC, AclOperation.CREATE);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.valued("partitions", "NUMBER", "The number of partitions. Default: the broker's."))
                .addOption(Command.valued(
                        "replication-factor", "NUMBER", "The replicas of each partition. Default: the broker's."))
                .addOption(Command.repeated("set", "SETTING=VALUE", "A setting, such as retention.ms=86400000."))
                .addOption(Command.dryRun());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        String name = invocation.requiredArgument("NAME");
        Integer partitions = invocation.number("partitions", 1).orElse(null);
        Integer replicas = invocation.number("replication-factor", 1).orElse(null);
        Map<String, String> settings = invocation.assignments("set");
        TopicChanges.Created created =
                cluster.topicChanges(invocation.has("dry-run")).create(name, partitions, replicas, settings);
        String size = created.partitions() < 1 || created.replicationFactor() < 1
                ? ""
                : " with " + Cells.count(created.partitions(), "partition") + " and "
                        + Cells.count(created.replicationFactor(), "replica") + " of each";
        return changed(invocation, created, List.of("topic " + name + " " + is(invocation) + " created" + size));
    }
}
