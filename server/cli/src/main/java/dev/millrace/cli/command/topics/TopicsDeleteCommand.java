package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.connect.access.Right;
import dev.millrace.operations.cluster.topics.TopicChanges;
import dev.millrace.operations.cluster.topics.TopicPatterns;
import dev.millrace.pipeline.Plural;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace topics delete}: deletes topics. */
public final class TopicsDeleteCommand extends BrokerCommand {

    public TopicsDeleteCommand() {
        super(
                "topics delete",
                "NAME...",
                "Deletes topics with their records for good. A name with * or ? is a pattern, and asks first.");
    }

    @Override
    public List<Right> neededRights(Invocation invocation) {
        return invocation.onArguments(AclOperation.DELETE, ResourceType.TOPIC).stream()
                .filter(right -> !TopicPatterns.isPattern(right.name()))
                .toList();
    }

    @Override
    protected Options ownOptions() {
        return new Options().addOption(Command.dryRun()).addOption(Prompts.yes());
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        boolean dryRun = invocation.has("dry-run");
        List<String> names = invocation.requiredArguments("NAME");
        var topics = TopicPatterns.resolve(cluster.client(), names);
        if (!dryRun && !names.containsAll(topics.selected())) {
            Prompts.confirm(
                    invocation,
                    topics.selected(),
                    "delete " + Plural.of(topics.selected().size(), "topic"));
        }
        List<TopicChanges.Removed> removed = cluster.topicChanges(dryRun).delete(topics.selected());
        List<String> lines = new ArrayList<>();
        removed.forEach(topic -> lines.add(
                "topic " + topic.name() + " " + is(invocation) + " deleted with " + TopicText.contents(topic)));
        if (!topics.spared().isEmpty()) {
            lines.add("these may hold the cluster's own state, so only their full names delete them: "
                    + String.join(", ", topics.spared()));
        }
        return changed(invocation, removed, lines);
    }
}
