package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.ShellText;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.starter.Example;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** {@code millrace init}: writes a pipeline to begin with. */
public final class InitCommand extends ResultCommand {

    public InitCommand() {
        super(
                "init",
                "[FOLDER]",
                "Writes a working pipeline with sample data, a job in SQL and its test. It overwrites no file. Default: this folder.");
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(Command.flag("java", "Write the job in Java instead of SQL. It then needs a JDK."))
                .addOption(Command.flag("maven", "Write a Maven project, with the job in Java and its unit test."));
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        Path folder = invocation.path(
                invocation.argument().filter(given -> !given.isEmpty()).orElse("."));
        List<String> files = example(folder, invocation).write().stream()
                .map(file -> file.normalize().toString())
                .toList();
        String argument = ShellText.quote(folder.toString());
        List<String> lines = new ArrayList<>();
        files.forEach(file -> lines.add("Wrote " + file));
        lines.addAll(List.of(
                "",
                "Next:",
                invocation.has("maven")
                        ? "  mvn verify -f " + argument + "    # builds and tests the job"
                        : "  millrace test " + argument + "    # tests the job",
                "  millrace run " + argument + "     # runs the pipeline, and shows the sales by country",
                "  millrace apply " + argument + "   # deploys it to a running millrace server"));
        return new Result(Map.of("files", files), lines);
    }

    private static Example example(Path folder, Invocation invocation) {
        Path home = Path.of(System.getProperty("millrace.home", ".")).toAbsolutePath();
        if (invocation.has("maven")) {
            return Example.withMaven(folder, home);
        }
        return invocation.has("java") ? Example.inJava(folder, home) : Example.inSql(folder, home);
    }
}
