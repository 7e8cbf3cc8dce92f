package dev.millrace.cli.command.offsets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.offsets.OffsetTarget;
import dev.millrace.cli.offsets.PartitionChoice;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.pipeline.declaration.TextFile;
import dev.millrace.server.UserError;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace offsets set}: moves a connector to other offsets. */
public final class OffsetsSetCommand extends OffsetChangeCommand {
    @Override
    public String name() {
        return "offsets set";
    }

    @Override
    public String description() {
        return "Moves a connector to other offsets, and shows how much it replays or skips. The connector is stopped meanwhile.";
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
        PartitionChoice choice = choice(invocation);
        Optional<String> file = invocation.value("file");
        if (file.isPresent()) {
            if (!choice.isAll()) {
                throw new UsageException("--file names its partitions: leave out --topic and --partition");
            }
            return change(invocation, client, OffsetTarget.listed(read(Path.of(file.get()))), null);
        }
        String place = invocation
                .value("to")
                .orElseThrow(() -> new UsageException("--to or --file is missing: name the new offsets"));
        if (place.matches("\\d{1,18}")) {
            return change(invocation, client, OffsetTarget.at(choice, Long.parseLong(place)), null);
        }
        Long timeMs = place.matches("earliest|latest") ? null : timeMs(place);
        client.requireMillrace("--to " + place);
        return change(
                invocation,
                client,
                OffsetTarget.inRange(
                        choice,
                        switch (place) {
                            case "earliest" -> PartitionRange::start;
                            case "latest" -> PartitionRange::end;
                            default -> PartitionRange::atTime;
                        }),
                timeMs);
    }

    private static long timeMs(String text) throws UsageException {
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new UsageException("--to " + text
                    + ": expected earliest, latest, an offset, or a time with its zone, such as 2026-01-31T08:00:00Z");
        }
    }

    private static JsonNode read(Path file) {
        try {
            return new ObjectMapper()
                    .enable(
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                            DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                    .readTree(TextFile.read(file));
        } catch (JsonProcessingException e) {
            throw new UserError(
                    file + (e.getLocation() == null ? "" : ":" + e.getLocation().getLineNr())
                            + ": not valid JSON: use the form that offsets get --output json prints",
                    e);
        }
    }
}
