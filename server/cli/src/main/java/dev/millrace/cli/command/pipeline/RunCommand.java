package dev.millrace.cli.command.pipeline;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.ShellText;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.ErrorLine;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.run.PipelineRun;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.cli.run.RunStep;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import dev.millrace.server.logging.StopHook;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;
import org.jspecify.annotations.Nullable;

/** {@code millrace run}: runs a pipeline. */
public final class RunCommand extends Command {

    private static final long SUMMARY_WAIT_S = 5;

    /** The JSON form of a run that an error has ended. Its first fields are those of a {@link RunReport}. */
    record Failed(boolean through, boolean failed, List<String> errors, List<Problem> problems) {}

    public RunCommand() {
        super(
                "run",
                "PIPELINE",
                "Runs a whole pipeline: topics, connectors and jobs, on a broker inside this process or on a cluster. PIPELINE is"
                        + " a pipeline file, or a folder that holds a pipeline.yaml.");
    }

    @Override
    public Options options() {
        return new Options()
                .addOption(DeclarationArgument.setOption())
                .addOption(Command.valued(
                        "bootstrap-servers",
                        "HOST:PORT,...",
                        "Run on this cluster, Millrace or Apache Kafka, instead of a broker inside this process."))
                .addOption(BrokerOptions.commandConfig())
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.flag(
                                "until-done", "End once the input is through. Default: what the pipeline says."))
                        .addOption(Command.flag("no-until-done", "Never end by itself.")))
                .addOption(
                        Command.valued(
                                "data",
                                "FOLDER",
                                "Where the run keeps its data. Default: a folder under ./data for this pipeline and these settings."))
                .addOption(Command.flag("fresh", "Remove the data folder of an earlier run first."))
                .addOptions(RunVerification.options())
                .addOption(Command.flag(
                        "open", "Open the console in a browser, and keep the server up after the end, until Ctrl-C."))
                .addOption(Command.repeated(
                        "override",
                        "KEY=VALUE",
                        "A setting of the server or, behind connect., of the Connect worker that this run starts."))
                .addOption(Command.repeated(
                        "only", "NAME[,NAME...]", "Run only these connectors and jobs here; the others run elsewhere."))
                .addOption(Command.output("how the summary is printed. JSON has parts, errors and verification."));
    }

    @Override
    public int execute(Invocation invocation) throws UsageException, InterruptedException, JsonProcessingException {
        try {
            RunOptions options = options(invocation);
            String subject = ShellText.word(
                            options.pipeline().toAbsolutePath().normalize().toString())
                    + (options.data() == null
                            ? ""
                            : " --data " + ShellText.word(options.data().toString()));
            return run(options, RunReport::lines, problem -> problem.verifying(subject), RunStep.NONE, invocation);
        } catch (RuntimeException e) {
            printFailure(e, invocation);
            throw e;
        }
    }

    /** Prints an error in place of the summary, if that is JSON. */
    static void printFailure(RuntimeException error, Invocation invocation)
            throws UsageException, JsonProcessingException {
        if (invocation.wantsJson()) {
            var failed = new Failed(false, true, ErrorLine.lines(error), ErrorLine.problems(error));
            invocation.out().println(TerminalText.line(new ObjectMapper().writeValueAsString(failed)));
        }
    }

    /** Runs a pipeline, prints its summary, and returns the exit status. */
    static int run(
            RunOptions options,
            Function<RunReport, List<String>> summary,
            UnaryOperator<Problem> words,
            RunStep step,
            Invocation invocation)
            throws UsageException, InterruptedException, JsonProcessingException {
        boolean json = invocation.wantsJson();
        if (invocation.has("repair") && !invocation.has("verify")) {
            throw new UsageException("--repair needs --verify");
        }
        var verification = new RunVerification(invocation);
        var printed = new CompletableFuture<Void>();
        try {
            var run = new PipelineRun(
                    options,
                    json ? invocation.err() : invocation.out(),
                    !json && Boolean.getBoolean("millrace.terminal"));
            StopHook.add(() -> {
                run.stop();
                // The process ends with its last hook.
                printed.completeOnTimeout(null, SUMMARY_WAIT_S, TimeUnit.SECONDS)
                        .join();
            });
            run.wordProblems(words);
            run.accompany(step);
            if (invocation.has("verify")) {
                run.endWith(verification);
            }
            if (invocation.has("open")) {
                run.openConsole();
            }
            try {
                RunReport report = run.run();
                report = report.with(summary.apply(report), List.of());
                if (invocation.has("verify")) {
                    report = verification.addTo(report);
                }
                print(report, verification.result(), json, invocation);
                return report.failed() ? 1 : 0;
            } catch (RuntimeException e) {
                if (!run.keepsServer()) {
                    throw e;
                }
                printFailure(e, invocation);
                ErrorLine.print(invocation.err(), e); // Before the wait, which is the time to look for the cause.
                return 1;
            } finally {
                run.serveUntilStopped();
            }
        } finally {
            printed.complete(null);
        }
    }

    private static void print(
            RunReport report, @Nullable OperationReport verification, boolean json, Invocation invocation)
            throws JsonProcessingException {
        PrintWriter out = invocation.out();
        if (json) {
            var mapper = new ObjectMapper();
            ObjectNode fields = mapper.valueToTree(report);
            if (verification != null) {
                fields.putPOJO("verification", verification);
            }
            // JSON leaves some control characters unescaped. Their escapes are valid JSON too.
            out.println(TerminalText.line(mapper.writeValueAsString(fields)));
        } else {
            report.lines().forEach(out::println);
        }
        out.flush();
        report.errors().forEach(error -> ErrorLine.print(invocation.err(), new UserError(error)));
        List<Problem> problems = new ArrayList<>();
        report.parts().forEach(part -> problems.addAll(part.problems()));
        if (report.failed() && report.parts().stream().anyMatch(part -> part.setAside() > 0)) {
            problems.add(Code.BAD_ROW.of("rows were set aside"));
        }
        ErrorLine.printReadMore(invocation.err(), problems);
    }

    private static RunOptions options(Invocation invocation) throws UsageException {
        String pipeline = invocation
                .argument()
                .orElseThrow(() -> new UsageException("no PIPELINE given: name its file, or its folder"));
        Boolean untilDone =
                invocation.has("until-done") ? Boolean.TRUE : invocation.has("no-until-done") ? false : null;
        Set<String> only = new LinkedHashSet<>();
        invocation.values("only").forEach(names -> only.addAll(List.of(names.split(","))));
        return new RunOptions(
                invocation.path(pipeline),
                invocation.assignments("set"),
                BrokerOptions.access(invocation).orElse(null),
                untilDone,
                invocation.value("data").map(invocation::path).orElse(null),
                invocation.has("fresh"),
                invocation.values("override"),
                only,
                invocation.workingFolder());
    }
}
