package dev.millrace.cli.command.operate;

import dev.millrace.cli.ShellText;
import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.OperationClient;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.RestCommand;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.run.Console;
import dev.millrace.cli.run.RunData;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.server.logging.StopHook;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** Decides whether the name of an operation means a deployed pipeline or the data of a run, and runs the operation there. */
public final class OperationSubject {

    /** The options that only the data of a run has. */
    public static final List<String> OF_RUN = List.of("set", "data", "override", "bootstrap-servers");

    private static final Pattern PATH = Pattern.compile("\\.\\.?|\\.{0,2}/.*|.*/|.*\\.ya?ml");

    private OperationSubject() {}

    /** Returns the options of all operations, besides {@code --dry-run} and those of a {@link RestCommand}. */
    public static Options options() {
        return new Options()
                .addOption(Prompts.yes())
                .addOption(Command.repeated("set", "VARIABLE=VALUE", "A variable that the run had."))
                .addOption(Command.valued("data", "FOLDER", "The data folder that the run had."))
                .addOption(Command.repeated("override", "KEY=VALUE", "A setting that the run's server had."))
                .addOption(Command.valued("bootstrap-servers", "HOST:PORT,...", "The cluster that the run had."));
    }

    /** Runs an action on the command's arguments, {@code NAME [PART]}, or on its {@code --deployment}. */
    public static Result run(Invocation invocation, RestClient client, Action action)
            throws UsageException, InterruptedException {
        List<String> names = Stream.concat(invocation.value("deployment").stream(), invocation.arguments().stream())
                .toList();
        if (names.isEmpty() || names.stream().anyMatch(String::isBlank)) {
            throw new UsageException("no " + (names.isEmpty() || names.get(0).isBlank() ? "NAME" : "PART") + " given");
        }
        if (invocation.values("table").stream().anyMatch(String::isBlank)) {
            throw new UsageException("--table is empty: give it a value, or leave it out");
        }
        OperationRequest request = request(invocation, action, names.get(0));
        boolean ofRun = meansRun(invocation, request);
        if (names.size() > (ofRun ? 2 : 1)) {
            throw new UsageException("one argument too many: " + names.get(ofRun ? 2 : 1)
                    + (ofRun ? "" : "; name one deployed pipeline or part, as millrace get lists it"));
        }
        if (!ofRun) {
            if (action != Action.VERIFY && !invocation.has("deployment")) {
                requireOneMeaning(client, action, request.name());
            }
            return new OperationCall(invocation, new OperationClient(client)).run(request);
        }
        try (var data = new RunData(
                runOptions(invocation, names.get(0)),
                action == Action.RECOMPUTE && names.size() == 1,
                new Console(invocation.err(), Boolean.getBoolean("millrace.terminal")))) {
            return onRun(
                    invocation,
                    data,
                    request(invocation, action, names.size() == 1 ? data.pipeline() : data.connector(names.get(1))));
        }
    }

    private static OperationRequest request(Invocation invocation, Action action, String name) {
        return new OperationRequest(action, name, invocation.values("table"), invocation.has("dry-run"));
    }

    /** No server is asked: an outage must not turn a command against a folder. */
    private static boolean meansRun(Invocation invocation, OperationRequest request) throws UsageException {
        String name = request.name();
        Optional<String> ofRun = OF_RUN.stream().filter(invocation::has).findFirst();
        if (invocation.has("url") || invocation.has("deployment")) {
            if (ofRun.isPresent()) {
                throw new UsageException("--" + ofRun.get() + " is for the data of a run, and --"
                        + (invocation.has("url") ? "url" : "deployment")
                        + " for a deployed pipeline: leave out one of them");
            }
            return false;
        }
        boolean isFolder = Files.isRegularFile(invocation.path(name).resolve(PipelineFile.NAME));
        if (ofRun.isPresent()
                || PATH.matcher(name).matches()
                || (isFolder && Path.of(name).getNameCount() > 1)) {
            return true;
        }
        if (!isFolder || !RunData.exists(runOptions(invocation, name))) {
            return false;
        }
        if (request.action() != Action.VERIFY) {
            throw new UsageException(name + " is a folder that has been run, and may be a deployed pipeline too: write "
                    + ShellText.quote("./" + name)
                    + " for the run, or add --url for the pipeline, or write --deployment "
                    + ShellText.quote(name));
        }
        boolean isDeployed = RestCommand.namedUrl(invocation).isPresent();
        invocation.progress(
                isDeployed
                        ? "note: this verifies the deployed pipeline; for the run, write ./" + name
                        : "note: this verifies the run of ./" + name + "; for a deployed pipeline, add --url");
        return !isDeployed;
    }

    /** Other commands take such a name for the connector, which may be a part of another pipeline. */
    private static void requireOneMeaning(RestClient client, Action action, String name) throws UsageException {
        var connectors = new Connectors(client);
        if (connectors.names().contains(name)
                && client.isMillrace()
                && !Set.of(name).containsAll(connectors.ofDeployment(name).keySet())) {
            throw new UsageException(name + " is a connector, and a pipeline too: to " + action.word()
                    + " the whole pipeline, write --deployment " + ShellText.quote(name));
        }
    }

    private static RunOptions runOptions(Invocation invocation, String path) throws UsageException {
        BrokerAccess cluster = BrokerOptions.access(invocation).orElse(null);
        List<String> overrides = new ArrayList<>(cluster == null ? RunOptions.FREE_PORTS : List.of());
        overrides.addAll(invocation.values("override"));
        return new RunOptions(
                invocation.path(path),
                invocation.assignments("set"),
                cluster,
                true,
                invocation.value("data").map(invocation::path).orElse(null),
                false,
                overrides,
                Set.of(),
                invocation.workingFolder());
    }

    private static Result onRun(Invocation invocation, RunData data, OperationRequest request)
            throws UsageException, InterruptedException {
        String live = data.lock().orElse(null);
        if (live != null) {
            invocation.progress("note: the run at " + live + " does this, with the file as it was at its start");
            return new OperationCall(
                            invocation,
                            new OperationClient(
                                    new RestClient(live, invocation.login().http(live, false))))
                    .run(request);
        }
        StopHook.add(data::stop);
        boolean removes = request.action() == Action.PURGE && request.name().equals(data.pipeline());
        Operations operations = removes && data.isHalfPurged() ? null : data.start(request);
        var report = new OperationReport(true, List.of(), List.of(), Map.of(), null);
        if (operations != null && (!removes || data.hasParts())) {
            report = new OperationCall(invocation, operations).report(request);
        } else if (request.changes()) {
            Prompts.confirm(invocation, List.of(), "remove the remaining files of the run");
        }
        return OperationCall.result(
                request, removes && report.succeeded() ? report.with(data.remove(request.dryRun())) : report);
    }
}
