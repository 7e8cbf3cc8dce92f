package dev.millrace.connector.storage.sink;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices an output folder that was deleted with its manifests: only the worker then knows of the earlier runs. */
final class DeletedOutput {

    private static final Logger LOG = LoggerFactory.getLogger(DeletedOutput.class);

    private DeletedOutput() {}

    /** Warns if the sink of a finite input has committed records of a partition that has no manifest. */
    static void check(Set<TopicPartition> withoutManifest, SinkConfig config, SinkTaskContext context) {
        if (withoutManifest.isEmpty() || !config.replacesFiles()) {
            return;
        }
        try {
            if (context.getClass().getMethod("begun", Set.class).invoke(context, withoutManifest)
                            instanceof Set<?> begun
                    && !begun.isEmpty()) {
                LOG.warn(
                        "{} lacks the files of an earlier run, and their rows are not written again; to write all rows, reset the connector's offsets (in a run or copy, with --fresh)",
                        config.output().folder());
            }
        } catch (ReflectiveOperationException e) {
            LOG.debug("The worker does not tell of earlier runs", e);
        }
    }
}
