package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.GroupText;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.operations.cluster.Setting;
import dev.millrace.operations.cluster.groups.GroupSummary;
import dev.millrace.operations.cluster.topics.PartitionState;
import dev.millrace.operations.cluster.topics.TopicDetails;
import dev.millrace.operations.cluster.topics.TopicSummary;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics describe}: shows one topic. */
public final class TopicsDescribeCommand extends BrokerCommand {

    public TopicsDescribeCommand() {
        super(
                "topics describe",
                "NAME",
                "Shows a topic's partitions, its changed settings, and its groups with their lag.");
        needs(ResourceType.TOPIC, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.flag("all", "Include the settings that have their defaults."));
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException, InterruptedException {
        String name = invocation.requiredArgument("NAME");
        TopicDetails details = cluster.topic(name);
        List<Setting> settings = cluster.topicChanges(true).settings(name).stream()
                .filter(setting -> setting.changed() || invocation.has("all"))
                .toList();
        List<GroupSummary> groups = cluster.groupsOf(name, group -> true).stream()
                .sorted(GroupSummary.ORDERS.by("lag", true))
                .toList();
        List<String> lines = Stream.of(
                        TopicText.list(List.of(details.topic())),
                        TopicText.partitions(details.partitions()),
                        settings.isEmpty() ? List.of("no changed settings") : TopicText.settings(settings),
                        groups.isEmpty() ? List.of("no groups") : GroupText.list(groups))
                .flatMap(part -> Stream.concat(Stream.of(""), part.stream()))
                .skip(1)
                .toList();
        return new Result(new Description(details.topic(), details.partitions(), settings, groups), lines);
    }

    /** The JSON form. */
    record Description(
            TopicSummary topic, List<PartitionState> partitions, List<Setting> settings, List<GroupSummary> groups) {}
}
