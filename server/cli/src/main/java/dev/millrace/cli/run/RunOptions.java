package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run.
 *
 * @param pipeline the file or its folder
 * @param settings values of the pipeline's variables
 * @param cluster the cluster to use; null for a broker in this process
 * @param untilDone whether to end when all input is processed; null for the pipeline's default
 * @param data the data folder; null for the default
 * @param fresh whether to delete the data folder first
 * @param overrides settings of the embedded server and worker, {@code key=value}
 * @param only the connectors and jobs to run here, while others run elsewhere; empty for all
 * @param workingFolder has the default data folder
 */
public record RunOptions(
        Path pipeline,
        Map<String, String> settings,
        @Nullable BrokerAccess cluster,
        @Nullable Boolean untilDone,
        @Nullable Path data,
        boolean fresh,
        List<String> overrides,
        Set<String> only,
        Path workingFolder) {

    /** The overrides of a server that has no other clients, and must work beside another. */
    public static final List<String> FREE_PORTS =
            List.of("listeners=PLAINTEXT://127.0.0.1:0", "http.listeners=http://127.0.0.1:0");

    /** Creates the options of a run in the working folder of the process. */
    public RunOptions(
            Path pipeline,
            Map<String, String> settings,
            @Nullable BrokerAccess cluster,
            @Nullable Boolean untilDone,
            @Nullable Path data,
            boolean fresh,
            List<String> overrides,
            Set<String> only) {
        this(pipeline, settings, cluster, untilDone, data, fresh, overrides, only, Path.of(""));
    }
}
