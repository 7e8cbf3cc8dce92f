package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Text;
import org.apache.kafka.common.internals.Topic;

/** Refuses names that brokers would refuse later, when the pipeline is half started. */
final class TopicNames {

    /** The longest name of a pipeline or job. Names of its state topics are longer. */
    private static final int PART_LENGTH_MAX = 150;

    private static final int LENGTH_MAX = 249;
    private static final String REMEDY = "choose one of letters from a to z, digits, '.', '_' and '-'";

    private TopicNames() {}

    /**
     * Checks the name of a topic.
     *
     * @param where the file, key and name, for the message
     */
    static void require(String topic, Text where) {
        requireLength(topic, LENGTH_MAX, where);
        if (!Topic.isValid(topic)) {
            throw new PipelineException(Text.of(where, " can't be a topic's name: " + REMEDY));
        }
    }

    /** Checks a name that becomes part of topic and folder names. */
    static void requirePart(String name, Text where) {
        requireLength(name, PART_LENGTH_MAX, where);
        if (!Topic.isValid(name)) {
            throw new PipelineException(Text.of(where, " can't be part of the names of topics and folders: " + REMEDY));
        }
    }

    private static void requireLength(String name, int max, Text where) {
        if (name.length() > max) {
            throw new PipelineException(
                    Text.of(where, " has " + name.length() + " characters: choose one of " + max + " at most"));
        }
    }
}
