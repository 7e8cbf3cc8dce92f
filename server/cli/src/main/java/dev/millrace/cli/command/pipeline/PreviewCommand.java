package dev.millrace.cli.command.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.starter.DataSample;
import dev.millrace.cli.starter.Location;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.connect.worker.preview.Sample;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.server.logging.Logs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;

/** Prints the first rows of data, or a connector's first records at each stage. */
public final class PreviewCommand extends ResultCommand {

    private static final int RECORDS_MAX = 10_000;
    private static final int HEAD_BYTES = 1 << 20;
    private static final Pattern CONNECTOR_KEY = Pattern.compile("connector\\.class|\"config\"");

    public PreviewCommand() {
        super(
                "preview",
                "PATH",
                "Prints the columns and first rows of a CSV, JSON or Parquet file, a database file or a URL. For a connector file or a pipeline,"
                        + " prints a connector's first records after each stage. Commits nothing.");
    }

    @Override
    protected Options ownOptions() {
        return DryRunOptions.options()
                .addOption(Command.valued(
                        "connector", "NAME", "The connector, if PATH is a folder or pipeline with several."))
                .addOption(DataOptions.tablesOption())
                .addOptions(DataOptions.choiceOptions("from", "PATH"))
                .addOption(Command.valued("records", "N", "The number of records. Default: 5."))
                .addOption(Command.valued(
                        "timeout", "SECONDS", "The longest wait for the source or the broker. Default: 15."))
                .addOption(Command.valued(
                        "bootstrap-servers",
                        "HOST:PORT",
                        "The cluster with a sink's topics. Default: the login file's, or 127.0.0.1:9092."))
                .addOption(BrokerOptions.commandConfig());
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException, IOException {
        int count = invocation.number("records", 1).orElse(5);
        if (count > RECORDS_MAX) {
            throw new UsageException("--records " + count + ": expected at most " + RECORDS_MAX);
        }
        Duration timeout = Duration.ofSeconds(invocation.number("timeout", 1).orElse(15));
        Logs.hideClientRetries();
        String path = invocation.requiredArgument("PATH");
        if (isData(path, invocation)) {
            DataSample shown =
                    DataOptions.read(DataOptions.input(path, invocation), "PATH", invocation, timeout, source -> {
                        Sample sample = source.sample(count, timeout);
                        return DataSample.of(
                                sample.records(), sample.topics(), DescribedTables.of("all rows", source, invocation));
                    });
            return new Result(shown, shown.lines(Integer.getInteger("millrace.columns", 0)));
        }
        if (invocation.has("tables")) {
            throw new UsageException("--tables needs a database or a URL as PATH");
        }
        DeclaredConnector connector = connector(invocation);
        invocation.progress("Reading up to " + Plural.of(count, "record") + " of " + connector.name() + " for at most "
                + timeout.toSeconds() + " s");
        List<List<ObjectNode>> records;
        List<String> lines = new ArrayList<>();
        try (DryRun run = DryRunOptions.open(invocation, timeout)) {
            ShortFormWords words = ShortFormWords.of(connector, run.ends());
            if (words.origin() != null) {
                Logs.showWarningsAsMessages();
            }
            var part = new PartSample(run, connector.config(), words::apply);
            records = part.stages(count, timeout);
            lines.addAll(DescribedTables.lines(DescribedTables.of(connector.label(), part, invocation)));
        }
        for (int i = 0; i < records.size(); i++) {
            lines.add("record " + (i + 1));
            lines.addAll(StageLines.of(records.get(i)));
        }
        long failed = count(records, "error");
        lines.add("records: " + records.size() + ", dropped: " + count(records, "dropped") + ", failed: " + failed);
        return Result.ofRows(Map.of("records", records), lines, failed);
    }

    /** A text file, a JSON file and a folder are data if they declare no connector. */
    private static boolean isData(String argument, Invocation invocation) throws UsageException, IOException {
        Ends ends = DryRunOptions.ends(invocation);
        if (Location.looksLikeData(argument, ends) || invocation.has("from-type")) {
            return true;
        }
        Path path = invocation.path(argument);
        if (Files.isDirectory(path)) {
            try (Stream<Path> files = Files.list(path)) {
                List<String> names =
                        files.map(file -> String.valueOf(file.getFileName())).toList();
                return names.stream().anyMatch(name -> Location.looksLikeData(name, ends) || name.contains("="))
                        && names.stream().noneMatch(name -> name.matches("pipeline\\.yaml|[^.].*\\.(json|properties)"));
            }
        }
        if (argument.endsWith(".json") && Files.isRegularFile(path)) {
            try (InputStream file = Files.newInputStream(path)) {
                // Without its zeros, UTF-16 matches too.
                return !CONNECTOR_KEY
                        .matcher(new String(file.readNBytes(HEAD_BYTES), UTF_8).replace("\0", ""))
                        .find();
            }
        }
        return argument.endsWith(".txt")
                && DeclarationArgument.reader(invocation, Map.of())
                        .read(path)
                        .connectors()
                        .isEmpty();
    }

    private static long count(List<List<ObjectNode>> records, String outcome) {
        return records.stream()
                .flatMap(List::stream)
                .filter(stage -> stage.has(outcome))
                .count();
    }

    private static DeclaredConnector connector(Invocation invocation) throws UsageException {
        var declaration = DeclarationArgument.read(invocation, DeclarationArgument.defaultDataDir(invocation));
        List<DeclaredConnector> all =
                DryRunOptions.plan(invocation, declaration, false).connectors();
        if (all.isEmpty()) {
            throw new UsageException(DeclarationArgument.path(invocation) + " has no connector");
        }
        Optional<String> name = invocation.value("connector");
        List<DeclaredConnector> chosen = all.stream()
                .filter(connector -> name.map(connector.name()::equals).orElse(true))
                .toList();
        if (chosen.size() != 1) {
            throw new UsageException("set --connector to one of "
                    + all.stream().map(DeclaredConnector::name).collect(Collectors.joining(", ")));
        }
        return chosen.get(0);
    }
}
