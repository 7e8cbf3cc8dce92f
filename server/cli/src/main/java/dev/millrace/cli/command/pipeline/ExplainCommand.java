package dev.millrace.cli.command.pipeline;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.run.RunWorker;
import dev.millrace.cli.users.Principals;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.declaration.PipelineText;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.rights.PipelineRights;
import dev.millrace.pipeline.rights.Rights;
import dev.millrace.rows.contract.Table;
import dev.millrace.server.UserError;
import dev.millrace.server.config.ProcessAcls;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.sql.translate.Explanation;
import dev.millrace.streams.plan.OutputKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** {@code millrace explain}: prints the topics and plain connectors that a pipeline's sources and sinks stand for. */
public final class ExplainCommand extends ResultCommand {

    private static final Duration DESCRIPTION_TIMEOUT = Duration.ofSeconds(10);

    /** A body of Kafka Connect's {@code POST /connectors}. The JSON form is a list of them. */
    record Body(String name, Map<String, String> config) {}

    public ExplainCommand() {
        super(
                "explain",
                "PIPELINE",
                "Prints a pipeline with its sources and sinks as plain connectors, the columns of its sources and the plans of its queries; as JSON, for Kafka Connect. With --acls: the least rights that it needs.");
    }

    @Override
    protected Options ownOptions() {
        return DryRunOptions.options()
                .addOption(Command.flag(
                        "acls", "Print the rights for 'millrace run' on a cluster, and the commands that grant them."))
                .addOption(Command.valued("user", "USER", "The user in these commands. Default: the pipeline's name."))
                .addOptionGroup(new OptionGroup()
                        .addOption(Command.flag(
                                "deployed",
                                "Print the rights for 'millrace apply' instead, on the workers of --config."))
                        .addOption(Command.flag(
                                "own-registry",
                                "The run keeps schemas itself, since its login file names no registry.")));
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        invocation.requiredArgument("PIPELINE");
        if (invocation.has("acls")) {
            return rights(invocation);
        }
        for (String option : List.of("user", "deployed", "own-registry")) {
            if (invocation.has(option)) {
                throw new UsageException("--" + option + " needs --acls");
            }
        }
        // Workers fill in no variables.
        Map<String, String> given = invocation.wantsJson() ? Map.of() : Map.of("data.dir", PipelineText.DATA_DIR);
        Declaration declaration = DeclarationArgument.read(invocation, given);
        // Plain connectors are explained even if the code of their pipeline's jobs is missing.
        Pipeline typed = declaration.pipeline();
        boolean needsJobs = !declaration.queries().isEmpty()
                || (typed != null && !typed.shortForm().isEmpty());
        Plan plan = DryRunOptions.plan(invocation, declaration, needsJobs);
        Pipeline pipeline = pipeline(invocation, plan);
        WorkerConfig worker = DryRunOptions.worker(invocation);
        Map<String, Map<String, String>> masked =
                ConnectorCheck.masked(worker, LocalPlugins.of(worker), pipeline.connectors());
        String text = PipelineText.of(pipeline, config -> requireNonNull(masked.get(config.get("name"))));
        if (text.contains(LiteralSecrets.HIDDEN)) {
            invocation.progress("note: to run the output, write each secret in place of " + LiteralSecrets.HIDDEN);
        }
        if (invocation.wantsJson()) {
            notesForKafkaConnect(pipeline).forEach(invocation::progress);
        }
        List<Body> bodies = new ArrayList<>();
        masked.forEach((name, config) -> bodies.add(new Body(name, config)));
        List<String> lines = new ArrayList<>(text.lines().toList());
        if (!invocation.wantsJson()) {
            if (!pipeline.parallelism().limits().isEmpty()) {
                lines.add("");
            }
            pipeline.parallelism().limits().forEach(limit -> lines.add("# " + limit));
            lines.addAll(columns(plan, invocation));
            lines.addAll(outputs(plan, pipeline));
            lines.addAll(queries(plan));
        }
        return new Result(bodies, lines);
    }

    /** Returns comments that say for each topic of a job whether it has events or a table. */
    private static List<String> outputs(Plan plan, Pipeline pipeline) {
        List<String> lines = new ArrayList<>();
        plan.jobs().forEach((name, job) -> {
            lines.addAll(List.of("", "# " + name + " writes:"));
            JobTopics topics = job.inspection().topics();
            for (String topic : new TreeSet<>(topics.outputs())) {
                OutputKeys keys = pipeline.isCompacted(topic)
                        ? OutputKeys.TABLE
                        : topics.outputKeys().get(topic);
                String kind = keys == null
                        ? "events, unless the Kafka Streams topology writes a KTable"
                        : keys.isTable() ? "a table, with the last row of each key" : "events";
                lines.add("#   " + topic + ": " + kind);
            }
        });
        return lines;
    }

    /** Returns the plans of the jobs in SQL as comments. */
    private static List<String> queries(Plan plan) {
        List<String> lines = new ArrayList<>();
        plan.jobs()
                .forEach((name, job) -> job.query().ifPresent(query -> {
                    lines.addAll(List.of("", "# " + name + " computes:"));
                    Explanation.of(query).lines().forEach(line -> lines.add("#   " + line));
                }));
        return lines;
    }

    /** Returns the tables of the sources as comments. */
    private static List<String> columns(Plan plan, Invocation invocation) throws UsageException {
        List<String> lines = new ArrayList<>();
        try (DryRun run = DryRunOptions.open(invocation, DESCRIPTION_TIMEOUT)) {
            for (DeclaredConnector source : plan.declaration().connectors()) {
                List<Table> tables = Part.isSink(source.config())
                        ? List.of()
                        : DescribedTables.of(
                                source.label(),
                                new PartSample(run, source.config(), ShortFormWords.of(source, run.ends())::apply),
                                invocation);
                if (!tables.isEmpty()) {
                    lines.addAll(List.of("", "# " + source.label() + " reads these columns:"));
                    DescribedTables.lines(tables).forEach(line -> lines.add("#   " + line));
                }
            }
        }
        return lines;
    }

    private static Pipeline pipeline(Invocation invocation, Plan plan) throws UsageException {
        Pipeline pipeline = plan.declaration().pipeline();
        if (pipeline == null) {
            throw new UserError(DeclarationArgument.path(invocation)
                    + " is no pipeline: name a YAML file, or a folder with a " + PipelineFile.NAME);
        }
        return pipeline;
    }

    private static Result rights(Invocation invocation) throws UsageException {
        Declaration declaration = DeclarationArgument.read(invocation, Map.of("data.dir", PipelineText.DATA_DIR));
        Plan plan = DryRunOptions.plan(invocation, declaration, true);
        KafkaPrincipal user = Principals.of(
                invocation.value("user").orElse(pipeline(invocation, plan).name()));
        Rights rights;
        HttpRole role = null;
        if (invocation.has("deployed")) {
            // A worker's own registry asks its connectors and jobs for no role.
            rights = PipelineRights.ofParts(plan, DryRunOptions.worker(invocation));
        } else if (invocation.has("config")) {
            throw new UsageException("--config describes workers, which a run does not use: add --deployed");
        } else {
            RunWorker run = RunWorker.of(plan, invocation.values("override"));
            rights = PipelineRights.ofRun(plan, run.worker());
            if (PipelineRights.usesRegistry(plan) && invocation.has("own-registry")) {
                ProcessAcls.registry(RegistrySettings.of(run.server()).topic(), user.toString())
                        .forEach(acl ->
                                rights.add("Avro", acl.pattern(), acl.entry().operation()));
            } else if (PipelineRights.usesRegistry(plan)) {
                role = HttpRole.LOOK;
            }
        }
        rights.notes().forEach(note -> invocation.progress("note: " + note));
        return RightsText.of(rights, role, user);
    }

    private static List<String> notesForKafkaConnect(Pipeline pipeline) {
        List<String> notes = new ArrayList<>();
        if (!pipeline.jobs().isEmpty()) {
            notes.add("note: Kafka Connect's workers run no jobs, so these are left out: "
                    + String.join(", ", pipeline.jobs().keySet()));
        }
        if (pipeline.connectors().values().stream()
                .anyMatch(config -> DefaultRegistry.AVRO_CONVERTER.equals(config.get(WorkerConfig.VALUE_CONVERTER))
                        && !config.containsKey(
                                WorkerConfig.VALUE_CONVERTER + "." + WorkerConfig.SCHEMA_REGISTRY_URL))) {
            notes.add(
                    "note: Kafka Connect has no schema registry of its own: set schema.registry.url at the top of the file");
        }
        if (pipeline.format().isJson()) {
            notes.add(
                    "note: Kafka Connect's JSON converter has no schema.header, so its sinks get values without types:"
                            + " use format: avro, or Millrace's workers");
        }
        return notes;
    }
}
