package dev.millrace.pipeline.declaration;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a connector file, a folder of them, or a pipeline.
 *
 * @param name the deployment: the {@code name:} in a pipeline file, or the folder's name for the short form; else null
 * @param pipeline null for connector files
 * @param skipped the subfolders and YAML files in a folder of connector files
 * @param errors one for each connector file that can't be used
 */
public record Declaration(
        @Nullable String name,
        Kind kind,
        List<DeclaredConnector> connectors,
        @Nullable Pipeline pipeline,
        List<Path> skipped,
        List<Problem> errors) {

    /** The form of a declaration. */
    public enum Kind {
        FILE,
        FOLDER,
        PIPELINE
    }

    public Map<String, Pipeline.Topic> topics() {
        return pipeline == null ? Map.of() : pipeline.topics();
    }

    public List<Diagnostic> warnings() {
        return pipeline == null ? List.of() : pipeline.warnings();
    }

    /** Returns the names of the pipeline's streams jobs. */
    public List<String> jobs() {
        return pipeline == null ? List.of() : List.copyOf(pipeline.jobs().keySet());
    }

    /** Returns the names of the jobs in SQL. */
    public List<String> queries() {
        return pipeline == null
                ? List.of()
                : pipeline.jobs().entrySet().stream()
                        .filter(job -> job.getValue().sql() != null)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** Returns the declaration of a pipeline. */
    public static Declaration of(Pipeline pipeline) {
        Places places = pipeline.places();
        List<DeclaredConnector> connectors = new ArrayList<>();
        pipeline.connectors().forEach((name, config) -> {
            List<String> path = List.of("connectors", name);
            Map<String, Integer> lines = new HashMap<>();
            Map<String, String> keys = new HashMap<>();
            config.keySet().forEach(key -> lines.put(key, places.line(YamlFile.with(path, key))));
            places.origins().forEach((generated, typed) -> {
                if (generated.size() == 3 && generated.subList(0, 2).equals(path)) {
                    lines.put(generated.get(2), places.line(typed));
                    keys.put(generated.get(2), new Place(places, typed).toString());
                }
            });
            connectors.add(new DeclaredConnector(
                    name,
                    places.origins().getOrDefault(path, path).get(1),
                    config,
                    TargetState.RUNNING,
                    places.file(),
                    places.line(path),
                    lines,
                    keys));
        });
        boolean named = places.has("name") || places.has("sources") || places.has("sinks");
        return new Declaration(
                named ? pipeline.name() : null, Kind.PIPELINE, List.copyOf(connectors), pipeline, List.of(), List.of());
    }

    /**
     * Returns this declaration.
     *
     * @throws PipelineException with the first error
     */
    public Declaration requireNoErrors() {
        if (!errors.isEmpty()) {
            throw new PipelineException(Text.of(
                    errors.get(0),
                    (errors.size() == 1 ? "" : " (millrace lint lists " + (errors.size() - 1) + " more)")));
        }
        return this;
    }
}
