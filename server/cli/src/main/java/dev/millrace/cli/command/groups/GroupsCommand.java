package dev.millrace.cli.command.groups;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.ListOptions;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.GroupText;
import dev.millrace.cli.survey.Survey;
import dev.millrace.operations.cluster.groups.GroupSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.Options;

/** {@code millrace groups}: lists groups. */
public final class GroupsCommand extends BrokerCommand {

    public GroupsCommand() {
        super("groups", "", "Lists the groups with their states, members and lag.");
    }

    @Override
    protected Options ownOptions() {
        return ListOptions.of(GroupSummary.ORDERS)
                .addOption(Command.valued(
                        "topic", "TOPIC", "Only the groups with offsets in this topic, and their lag there."));
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException {
        Predicate<String> search = ListOptions.search(invocation);
        Comparator<GroupSummary> order = ListOptions.order(invocation, GroupSummary.ORDERS);
        Optional<String> topic = invocation.value("topic");
        List<GroupSummary> groups = (topic.isPresent() ? cluster.groupsOf(topic.get(), search) : cluster.groups(search))
                .stream().sorted(order).toList();
        return new Result(groups, groups.isEmpty() ? List.of("no groups") : GroupText.list(groups));
    }
}
