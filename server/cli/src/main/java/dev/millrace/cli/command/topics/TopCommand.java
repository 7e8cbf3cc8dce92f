package dev.millrace.cli.command.topics;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.LiveFrames;
import dev.millrace.cli.survey.Survey;
import dev.millrace.cli.survey.TopFrame;
import dev.millrace.cli.survey.TopView;
import dev.millrace.cli.survey.WorkerWatch;
import dev.millrace.operations.cluster.topics.TopicSummary;
import dev.millrace.server.TerminalText;
import dev.millrace.server.logging.Logs;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.apache.commons.cli.Options;

/** {@code millrace top}: a live view of topics, groups, connectors and jobs. */
public final class TopCommand extends Command {
    private static final int INTERVAL_SECONDS = 2;

    /** The height of a frame that is printed once. */
    private static final int PRINTED_LINES = 70;

    public TopCommand() {
        super(
                "top",
                "",
                "Shows the busiest topics, the groups with the most lag, and connectors and jobs, until q. Into a pipe it prints one frame.");
    }

    @Override
    public Options options() {
        return BrokerOptions.addTo(new Options()
                        .addOption(Command.flag("internal", "Include internal topics."))
                        .addOption(Command.valued(
                                "interval",
                                "SECONDS",
                                "The pause between two frames. Default: " + INTERVAL_SECONDS + "."))
                        .addOption(Command.output("json is one frame with all rows.")))
                .addOption(RestCommand.urlOption());
    }

    @Override
    public int execute(Invocation invocation) throws UsageException, InterruptedException, JsonProcessingException {
        boolean json = invocation.wantsJson();
        boolean live = !json && Boolean.getBoolean("millrace.terminal") && !"dumb".equals(System.getenv("TERM"));
        var interval = Duration.ofSeconds(invocation.number("interval", 1).orElse(INTERVAL_SECONDS));
        RestClient worker = RestCommand.client(invocation);
        BrokerAccess brokers = BrokerOptions.accessOrDefault(invocation);
        Logs.hideClientRetries();
        try (var cluster = new Survey(brokers, invocation::progress)) {
            String clusterId = cluster.clusterId();
            var watch = new WorkerWatch(worker, invocation.has("url") ? null : clusterId);
            Predicate<TopicSummary> shown = topic -> invocation.has("internal") || !topic.internal();
            if (live) {
                try (LiveFrames frames = cluster.live(watch, shown)) {
                    new TopView(frames, brokers.bootstrapServers()).show(invocation.out(), interval);
                }
                return 0;
            }
            var parts = watch.start();
            var frame = new TopFrame(
                    cluster.topics(shown),
                    cluster.groups(name -> true),
                    parts.get().orElse(null));
            List<String> lines = json
                    ? List.of(new ObjectMapper().writeValueAsString(frame))
                    : frame.lines(Integer.MAX_VALUE, PRINTED_LINES);
            lines.forEach(line -> invocation.out().println(TerminalText.line(line)));
            return 0;
        }
    }
}
