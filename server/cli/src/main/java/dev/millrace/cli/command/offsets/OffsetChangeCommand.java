package dev.millrace.cli.command.offsets;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.WaitOptions;
import dev.millrace.cli.deploy.StatusWatch;
import dev.millrace.cli.offsets.OffsetClient;
import dev.millrace.cli.offsets.OffsetText;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.operations.offsets.OffsetChange;
import dev.millrace.operations.offsets.OffsetEntry;
import dev.millrace.operations.offsets.OffsetTarget;
import dev.millrace.operations.offsets.PartitionChoice;
import dev.millrace.operations.offsets.Positions;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.commons.cli.Options;

/** The shared part of the commands that change offsets. */
abstract class OffsetChangeCommand extends RestCommand {

    /** The JSON form: an {@link OffsetChange.Report} with the connector's status after the change. */
    record Json(
            boolean applied,
            List<Positions.Move> moves,
            List<OffsetEntry> offsets,
            List<StatusWatch.Observed> connectors,
            List<String> notes,
            List<String> errors) {}

    OffsetChangeCommand(String name, String description) {
        super(name, "NAME", description);
    }

    @Override
    protected Options ownOptions() {
        return WaitOptions.addTo(new Options().addOption(Command.dryRun()));
    }

    static Options withChoice(Options options) {
        return options.addOption(Command.repeated("topic", "TOPIC", "Only this topic of a sink."))
                .addOption(Command.repeated("partition", "NUMBER", "Only this partition of a sink."));
    }

    static PartitionChoice choice(Invocation invocation) throws UsageException {
        return new PartitionChoice(invocation.values("topic"), invocation.numbers("partition", 0));
    }

    static Result change(Invocation invocation, RestClient client, Function<OffsetClient, OffsetTarget> findTarget)
            throws UsageException, InterruptedException {
        String name = invocation.requiredArgument("NAME");
        if (new Connectors(client).isJob(name)) { // The worker would refuse only after the job is stopped.
            throw new UserError(AbstractJobConnector.offsetsRefusal(name));
        }
        var offsets = new OffsetClient(WaitOptions.watch(invocation, client), name);
        OffsetTarget target = findTarget.apply(offsets);
        OffsetChange change = offsets.change();
        boolean dryRun = invocation.has("dry-run");
        OffsetChange.Report report = dryRun ? change.plan(target) : change.run(target);
        List<String> lines = new ArrayList<>(OffsetText.of(report.moves()));
        lines.addAll(report.notes());
        if (dryRun) {
            lines.add("dry run: nothing is changed");
        }
        offsets.observed().forEach(connector -> lines.addAll(connector.lines()));
        report.errors().forEach(error -> lines.add("error: " + error));
        return new Result(
                new Json(
                        report.applied(),
                        report.moves(),
                        report.offsets(),
                        offsets.observed(),
                        report.notes(),
                        report.errors()),
                lines,
                report.errors().isEmpty() && offsets.observed().stream().allMatch(StatusWatch.Observed::reached)
                        ? 0
                        : 1);
    }
}
