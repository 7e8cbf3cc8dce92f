package dev.millrace.cli.command.offsets;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.operations.cluster.groups.Place;
import dev.millrace.operations.offsets.OffsetDocument;
import dev.millrace.operations.offsets.OffsetTarget;
import dev.millrace.operations.offsets.PartitionChoice;
import dev.millrace.pipeline.declaration.TextFile;
import java.util.Optional;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace offsets set}: moves a connector to other offsets. */
public final class OffsetsSetCommand extends OffsetChangeCommand {

    public OffsetsSetCommand() {
        super(
                "offsets set",
                "Moves a connector to other offsets, and shows how much it replays or skips. The connector is stopped meanwhile.");
    }

    @Override
    protected Options ownOptions() {
        return withChoice(super.ownOptions())
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.valued(
                                "to",
                                "PLACE",
                                "For a sink: earliest, latest, an offset, or a time such as 2026-01-31T08:00:00Z."))
                        .addOption(Command.valued(
                                "file", "FILE", "Offsets in the form that offsets get --output json prints.")));
    }

    @Override
    protected Result run(Invocation invocation, RestClient client) throws UsageException, InterruptedException {
        OffsetTarget target = target(invocation, client);
        return change(invocation, client, connector -> target);
    }

    private static OffsetTarget target(Invocation invocation, RestClient client) throws UsageException {
        PartitionChoice choice = choice(invocation);
        Optional<String> file = invocation.value("file");
        if (file.isPresent()) {
            if (!choice.isAll()) {
                throw new UsageException("--file names its partitions: leave out --topic and --partition");
            }
            return OffsetTarget.listed(OffsetDocument.parse(file.get(), TextFile.read(invocation.path(file.get()))));
        }
        String place = invocation
                .value("to")
                .orElseThrow(() -> new UsageException("--to or --file is missing: name the new offsets"));
        Place parsed =
                Place.parse(place).orElseThrow(() -> new UsageException("--to " + place + ": expected " + Place.FORMS));
        if (!(parsed instanceof Place.Offset)) {
            client.requireMillrace("--to " + place);
        }
        return OffsetTarget.place(choice, parsed);
    }
}
