package dev.millrace.cli.command.topics;

import dev.millrace.cli.command.BrokerCommand;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.ListOptions;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopicText;
import dev.millrace.operations.cluster.topics.TopicSummary;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.commons.cli.Options;

/** {@code millrace topics}: lists topics. */
public final class TopicsCommand extends BrokerCommand {

    public TopicsCommand() {
        super("topics", "", "Lists the topics with their partitions, records, sizes and rates.");
    }

    @Override
    protected Options ownOptions() {
        return ListOptions.of(TopicSummary.ORDERS)
                .addOption(Command.flag("internal", "Include the topics of brokers, workers and the state of jobs."));
    }

    @Override
    protected Result run(Invocation invocation, Survey cluster) throws UsageException, InterruptedException {
        Predicate<String> search = ListOptions.search(invocation);
        Comparator<TopicSummary> order = ListOptions.order(invocation, TopicSummary.ORDERS);
        boolean internal = invocation.has("internal");
        List<TopicSummary> topics =
                cluster.topics(topic -> (internal || !topic.internal()) && search.test(topic.name())).stream()
                        .sorted(order)
                        .toList();
        return new Result(topics, topics.isEmpty() ? List.of("no topics") : TopicText.list(topics));
    }
}
