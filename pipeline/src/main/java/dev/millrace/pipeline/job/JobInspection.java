package dev.millrace.pipeline.job;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.OutputType;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.StreamsConfig;
import dev.millrace.streams.evolution.StateOutline;
import java.time.Duration;
import java.util.Map;

/**
 * The properties of a job's topology.
 *
 * @param holdsResults whether an operator holds results back until the input ends
 * @param hasBackfills whether an added operator may have to process the rows of a table
 * @param transactional whether it processes exactly once
 * @param state the facts that decide which state the job continues
 */
public record JobInspection(
        JobTopics topics,
        boolean holdsResults,
        boolean hasBackfills,
        boolean transactional,
        StateOutline state,
        JobRecords records) {

    /** Takes the complete config, which a job's code may have changed. */
    static boolean isTransactional(Map<?, ?> config) {
        return StreamsConfig.EXACTLY_ONCE_V2.equals(config.get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG));
    }

    /**
     * Builds a job's topology and checks its settings, without brokers.
     *
     * @param outputs the outputs that the compiler has seen
     * @throws PipelineException in one line that begins with the job's name, when the class is missing or no job, or a setting is wrong
     */
    public static JobInspection of(JobConfig job, ClassLoader classes, Map<String, OutputType> outputs) {
        if (!JobConfig.isValidApplicationId(job.applicationId())) {
            throw new PipelineException("job " + job.name() + ": no topic can be called '" + job.applicationId()
                    + "': choose at most 200 letters from a to z, digits, '.', '_' and '-'");
        }
        // The job's start repeats the lines of these loggers in the worker's log.
        try (var silent = new SilentLoggers("org.apache.kafka.streams", "dev.millrace.streams.kafka");
                ContextClassLoader ignored = ContextClassLoader.use(classes)) {
            BuiltJob built = BuiltJob.of(job, classes, JobEnvironment.NOWHERE, outputs);
            built.close().accept(Duration.ZERO);
            return built.inspection();
        }
    }
}
