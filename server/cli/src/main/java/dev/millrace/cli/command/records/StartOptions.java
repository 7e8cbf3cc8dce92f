package dev.millrace.cli.command.records;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.read.Start;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Reads the options that say where a tail starts. In the command's class, this would load {@link Start} at every start. */
final class StartOptions {

    private StartOptions() {}

    static Start of(Invocation invocation) throws UsageException {
        Optional<String> offset = invocation.value("from-offset");
        if (offset.isPresent()) {
            if (!offset.get().matches("\\d{1,18}")) {
                throw new UsageException("--from-offset " + offset.get() + ": expected a whole number from 0");
            }
            return new Start.AtOffset(Long.parseLong(offset.get()));
        }
        Optional<String> time = invocation.value("from-time");
        if (time.isPresent()) {
            try {
                return Start.AtTime.parse(time.get(), Instant.now(), ZoneId.systemDefault());
            } catch (RequestRefusedException e) {
                throw new UsageException("--from-time " + e.getMessage());
            }
        }
        return invocation.has("from-beginning") ? new Start.AtOffset(0) : new Start.Newest();
    }
}
