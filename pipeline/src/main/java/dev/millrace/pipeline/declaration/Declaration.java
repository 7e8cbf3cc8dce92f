package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a connector file, a folder of them, or a pipeline.
 *
 * @param name the {@code name:} in a pipeline file, or null
 * @param jobs the names of the pipeline's streams jobs
 * @param skipped the subfolders and YAML files in a folder of connector files
 * @param errors one line for each connector file that can't be used
 */
public record Declaration(
        @Nullable String name,
        Kind kind,
        List<DeclaredConnector> connectors,
        Map<String, Pipeline.Topic> topics,
        List<String> jobs,
        List<Path> skipped,
        List<String> errors) {

    /** The form of a declaration. */
    public enum Kind {
        FILE,
        FOLDER,
        PIPELINE
    }

    /**
     * Returns this declaration.
     *
     * @throws PipelineException with the first error
     */
    public Declaration requireNoErrors() {
        if (!errors.isEmpty()) {
            throw new PipelineException(errors.get(0)
                    + (errors.size() == 1 ? "" : " (millrace lint lists " + (errors.size() - 1) + " more)"));
        }
        return this;
    }
}
