package dev.millrace.cli.command.server;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.command.operate.OperationCall;
import dev.millrace.cli.command.pipeline.CopyCommand;
import dev.millrace.cli.run.PipelineRun;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.pipeline.report.RunReport;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.commons.cli.CommandLine;

/** Runs small pipelines of files, jobs and tables, which load the classes that most runs need. */
final class WarmUpPipeline {

    /** Enough for the JVM to compile the code that runs for each record, and so to note it in the archive. */
    private static final int ROWS = 3_000;

    /** Enough for some batches of rows. */
    private static final int FEW_ROWS = 2_500;

    private WarmUpPipeline() {}

    /**
     * Writes the pipelines and their input to a folder, and runs them there.
     *
     * @return whether all records have arrived
     */
    static boolean run(Path folder, PrintWriter out) throws IOException, InterruptedException, UsageException {
        Files.write(Files.createDirectories(folder).resolve("orders.csv"), orders());
        Files.write(folder.resolve("few.csv"), orders().subList(0, FEW_ROWS));
        planCopy(folder.resolve("few.csv"), folder.resolve("copy.db"), out);
        var first = new PipelineRun(options(folder, "warm-up"), out, false);
        var export = new PipelineRun(options(folder, "warm-up-export"), out, false);
        export.endWith((operations, pipeline) -> verify(operations, pipeline, out));
        var last = new PipelineRun(options(folder, "warm-up-import"), out, false);
        for (PipelineRun run : List.of(first, export, last)) {
            RunReport report = run.run();
            report.lines().forEach(out::println);
            report.errors().forEach(out::println);
            if (report.failed()) {
                return false;
            }
        }
        return true;
    }

    private static RunOptions options(Path folder, String name) throws IOException {
        Path file = folder.resolve(name + ".yaml");
        try (InputStream pipeline = requireNonNull(WarmUpPipeline.class.getResourceAsStream(name + ".yaml"))) {
            Files.copy(pipeline, file);
        }
        return new RunOptions(file, Map.of(), null, null, folder.resolve(name), false, RunOptions.FREE_PORTS, Set.of());
    }

    private static void planCopy(Path from, Path to, PrintWriter out)
            throws IOException, InterruptedException, UsageException {
        var copy = new CopyCommand();
        CommandLine line = CommandLine.builder()
                .addArg(from.toString())
                .addArg(to.toString())
                .addOption(copy.options().getOption("dry-run"))
                .get();
        copy.execute(new Invocation(line, out, out));
    }

    private static void verify(Operations operations, String pipeline, PrintWriter out) throws InterruptedException {
        var invocation = new Invocation(CommandLine.builder().get(), out, out);
        new OperationCall(invocation, operations)
                .agreed(new OperationRequest(Action.VERIFY, pipeline, List.of(), false))
                .lines()
                .forEach(out::println);
    }

    private static List<String> orders() {
        List<String> rows = new ArrayList<>(List.of("id,customer,items,amount,ordered_at"));
        for (int id = 0; id < ROWS; id++) {
            rows.add(String.format(
                    Locale.ROOT,
                    "%d,\"Müller, %d\",%d,%d.50,2026-01-01T12:%02d:00Z",
                    id,
                    id % 700,
                    id % 3,
                    id,
                    id % 60));
        }
        rows.add("a row,that is too short");
        return rows;
    }
}
