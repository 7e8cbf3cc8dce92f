package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.deploy.Finding;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.run.RunDescriptions;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.plan.shortform.FoundTables;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.apache.kafka.connect.errors.ConnectException;

/** {@code millrace lint}: checks files against the plugins on this machine, without a server. */
public final class LintCommand extends ResultCommand {
    /** The JSON form. */
    record Json(int connectors, long errors, List<Finding> problems) {}

    public LintCommand() {
        super("lint", "PATH", "Checks the names and values of settings without a server." + DeclarationArgument.HELP);
    }

    @Override
    protected Options ownOptions() {
        return new Options()
                .addOption(DeclarationArgument.setOption())
                .addOption(DryRunOptions.pluginPathOption())
                .addOption(Command.flag("allow-unknown", "Report an unknown setting as a warning instead of an error."))
                .addOption(
                        Command.flag(
                                "deep",
                                "Also run the plugins' own checks, which may open files and connections, and compare the size of mirrors with the free disk."));
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        WorkerConfig worker = worker(invocation);
        Plugins plugins = LocalPlugins.of(worker);
        Plan plan;
        try {
            Declaration read = DeclarationArgument.reader(invocation, DeclarationArgument.defaultDataDir(invocation))
                    .read(DeclarationArgument.path(invocation));
            plan = Planner.plan(read, plugins.ends(), job -> true, DryRunOptions.localDescriptions(invocation, read));
        } catch (PipelineException e) {
            return result(0, e.problems().stream().map(Finding::ofFileError).toList());
        }
        Declaration declaration = plan.declaration();
        DeclarationArgument.requireContent(invocation, declaration);
        Map<String, Map<String, String>> configs = plan.configs();
        Set<String> deep = plan.connectors().stream()
                .filter(connector -> invocation.has("deep") || needsNoConnection(connector, plan.ends()))
                .map(DeclaredConnector::name)
                .collect(Collectors.toSet());
        var check = new ConnectorCheck(
                worker,
                plugins,
                new FoundTables(plan.ends())::clashes,
                RunDescriptions.offsetsOfRuns(declaration, invocation.workingFolder()));
        List<Diagnostic> problems = new ArrayList<>(check.lint(configs, deep::contains));
        if (invocation.has("deep") && problems.stream().noneMatch(Diagnostic::blocks)) {
            problems.addAll(checkRoom(invocation, configs, check));
        }
        Stream<Finding> settings = Stream.concat(problems.stream(), plan.warnings().stream())
                .map(problem -> Finding.of(problem.judged(!invocation.has("allow-unknown")), plan.connectors()));
        return result(
                configs.size(),
                Stream.concat(declaration.errors().stream().map(Finding::ofFileError), settings)
                        .sorted(Comparator.comparing((Finding finding) -> String.valueOf(finding.file()))
                                .thenComparing(finding -> Objects.requireNonNullElse(finding.line(), 0)))
                        .toList());
    }

    /** Returns a warning if the disk is too small for the mirrors, and otherwise only notes their size. */
    private static List<Diagnostic> checkRoom(
            Invocation invocation, Map<String, Map<String, String>> configs, ConnectorCheck check) {
        List<Diagnostic> found = new ArrayList<>();
        Map<String, Long> bytes = new HashMap<>();
        configs.forEach((name, config) -> {
            try {
                bytes.put(name, Mirror.isEnabled(config) ? check.storedBytes(config) : 0);
            } catch (ConnectException e) {
                found.add(Diagnostic.warning(name, "the size of its tables is not known: " + e.getMessage()));
            }
        });
        TopicRoom room = TopicRoom.in(
                invocation.path("data"),
                bytes.values().stream().mapToLong(each -> each).sum());
        if (room.expectedBytes() > 0) {
            String largest = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            room.shortage()
                    .ifPresentOrElse(
                            shortage -> found.add(Diagnostic.warning(largest, shortage)),
                            () -> invocation.progress("note: " + room.describe()));
        }
        return found;
    }

    /** Returns whether a part is a job, or of the short form with its data in files that no worker may have locked. */
    private static boolean needsNoConnection(DeclaredConnector connector, Ends ends) {
        Map<String, String> config = connector.config();
        boolean hasFiles =
                connector.keys().values().stream().anyMatch(key -> key.endsWith("." + connector.label() + ".path"))
                        || ends.of(config).traits(config).contains(Trait.SAFE_TO_OPEN);
        return ((hasFiles && !connector.keys().isEmpty()) || JobConfig.isJob(config))
                && config.values().stream().noneMatch(ConnectorCheck::hasReference);
    }

    private static WorkerConfig worker(Invocation invocation) throws UsageException {
        List<String> folders = new ArrayList<>(invocation.values("plugin-path"));
        for (String folder : folders) {
            if (!Files.exists(Path.of(folder))) {
                throw new UsageException("--plugin-path " + folder + ": no such folder");
            }
        }
        folders.removeIf(String::isEmpty);
        return MillraceServer.workerConfig(
                ServerConfig.of(
                        Map.of(ServerConfig.CONNECT_PREFIX + WorkerConfig.PLUGIN_PATH, String.join(",", folders)),
                        Map.of()),
                "127.0.0.1:0");
    }

    private static Result result(int connectors, List<Finding> findings) {
        long errors = findings.stream().filter(Finding::blocks).count();
        String summary =
                "connectors: " + connectors + ", errors: " + errors + ", warnings: " + (findings.size() - errors);
        return new Result(
                new Json(connectors, errors, findings),
                Stream.concat(findings.stream().map(Finding::text), Stream.of(summary))
                        .toList(),
                errors == 0 ? 0 : 1,
                findings.stream().map(Finding::problem).toList());
    }
}
