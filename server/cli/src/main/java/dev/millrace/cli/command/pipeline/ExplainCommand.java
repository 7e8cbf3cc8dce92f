package dev.millrace.cli.command.pipeline;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.command.DeclarationArgument;
import dev.millrace.cli.command.DryRunOptions;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.DefaultRegistry;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.declaration.PipelineText;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** {@code millrace explain}: prints the topics and plain connectors that a pipeline's sources and sinks stand for. */
public final class ExplainCommand extends ResultCommand {

    /** A body of Kafka Connect's {@code POST /connectors}. The JSON form is a list of them. */
    record Body(String name, Map<String, String> config) {}

    @Override
    public String name() {
        return "explain";
    }

    @Override
    public String arguments() {
        return "PIPELINE";
    }

    @Override
    public String description() {
        return "Prints a pipeline with its sources and sinks as plain connectors; as JSON, for Kafka Connect.";
    }

    @Override
    protected Options ownOptions() {
        return DryRunOptions.options();
    }

    @Override
    protected Result run(Invocation invocation) throws UsageException {
        invocation.requiredArgument("PIPELINE");
        // Workers fill in no variables.
        Map<String, String> given = invocation.wantsJson() ? Map.of() : Map.of("data.dir", PipelineText.DATA_DIR);
        Pipeline pipeline = Planner.plan(DeclarationArgument.read(invocation, given), job -> false)
                .declaration()
                .pipeline();
        if (pipeline == null) {
            throw new UserError(DeclarationArgument.path(invocation)
                    + " is no pipeline: name a YAML file, or a folder with a " + PipelineFile.NAME);
        }
        Map<String, Map<String, String>> masked =
                ConnectorCheck.masked(DryRunOptions.worker(invocation), pipeline.connectors());
        String text = PipelineText.of(pipeline, config -> requireNonNull(masked.get(config.get("name"))));
        if (text.contains(LiteralSecrets.HIDDEN)) {
            invocation.progress("note: to run the output, write each secret in place of " + LiteralSecrets.HIDDEN);
        }
        if (invocation.wantsJson()) {
            notesForKafkaConnect(pipeline).forEach(invocation::progress);
        }
        List<Body> bodies = new ArrayList<>();
        masked.forEach((name, config) -> bodies.add(new Body(name, config)));
        return new Result(bodies, text.lines().toList());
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
        if (pipeline.format() == Format.JSON) {
            notes.add(
                    "note: Kafka Connect's JSON converter has no schema.header, so its sinks get values without types:"
                            + " use format: avro, or Millrace's workers");
        }
        return notes;
    }
}
