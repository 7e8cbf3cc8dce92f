package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.operate.OperationCall;
import dev.millrace.cli.run.PipelineRun;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** The verification at the end of {@code run} and {@code copy}. Its failure must not cost the run's own summary. */
final class RunVerification implements PipelineRun.LastStep {

    private final Invocation invocation;
    private @Nullable OperationReport result;
    private String failure = "the run is not through";

    RunVerification(Invocation invocation) {
        this.invocation = invocation;
    }

    static Options options() {
        return new Options()
                .addOption(Command.flag("verify", "At the end, read sources and targets again, and compare them."))
                .addOption(Command.flag("repair", "With --verify: mend the differences in the targets."))
                .addOption(Command.flag("yes", "With --repair: don't ask first. Needed without a terminal."));
    }

    @Override
    public void run(Operations operations, String pipeline) throws InterruptedException {
        try {
            result = new OperationCall(invocation, operations)
                    .report(new OperationRequest(
                            invocation.has("repair") ? Action.REPAIR : Action.VERIFY, pipeline, List.of(), false));
        } catch (UsageException | UserError | PipelineException | RequestRefusedException e) {
            failure = String.valueOf(e.getMessage());
        }
    }

    /** Returns null if there was no verification, or if it has not come to its end. */
    @Nullable
    OperationReport result() {
        return result;
    }

    RunReport addTo(RunReport report) {
        if (result == null) {
            return report.with(report.lines(), List.of("not verified: " + failure));
        }
        List<String> lines = new ArrayList<>(report.lines());
        lines.add("");
        Stream.concat(result.rows().stream(), result.summary().stream())
                .map(TerminalText::line)
                .forEach(lines::add);
        return report.with(
                lines,
                result.succeeded() ? List.of() : List.of("the verification has failed: see its lines in the summary"));
    }
}
