package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Sink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates the sinks of one type. */
public interface SinkType {

    /**
     * The records of a sink.
     *
     * @param finite whether the pipeline ends
     */
    record Input(List<Topics> topics, boolean finite) {

        public boolean isOneTopic() {
            return topics.size() == 1 && topics.get(0).isOne();
        }
    }

    /** Returns the value of {@code type}. */
    String name();

    String connectorClass();

    /** Returns the keys that this type takes among path, url and table. */
    Set<String> keys();

    /**
     * Adds the connector's own settings.
     *
     * @throws PipelineException with the place of a mistake
     */
    void translate(Sink sink, Input input, Draft draft);

    /** Returns whether the connector names a table, index or file after each record's topic. */
    default boolean namesTargetsByTopic(Sink sink) {
        return sink.table() == null;
    }

    /** Returns whether the target is one file, which takes one partition. */
    default boolean isOneFile(Sink sink) {
        return false;
    }

    /** Returns the reason if the target takes only one task, whatever its input. */
    default Optional<String> needsOneTask(Draft draft) {
        return Optional.empty();
    }

    /** Returns whether the sink may identify rows by other fields than the record's key, so that it needs all records in one order. */
    default boolean hasOwnKeys(Draft draft) {
        return false;
    }

    /** Returns the files that no other sink may write. A pattern stands for those of a family of topics. */
    default List<String> files(Input input, Draft draft) {
        return List.of();
    }

    /** Returns whether a record replaces the one before it with the same key, and the sink's config leaves the keys to the short form. */
    default boolean replacesByKey(Draft draft) {
        return false;
    }

    /** Returns whether a record with a key may come twice, or be left out for a later one. */
    default boolean takesRepeats(Draft draft) {
        return replacesByKey(draft);
    }

    /** Makes a sink that appends records keep only the last one of each key in these topics. Returns whether it does. */
    default boolean keepLastRows(List<String> topics, Draft draft) {
        return false;
    }

    /** Has a source tell what a sink with this config needs, and not find that sink's targets among its input, where the type can. */
    default void prepareSource(Map<String, String> sink, Input input, Draft source) {}

    /**
     * Returns the remedy if the sink would write to the input of a source.
     *
     * @param source the source's config
     * @param own the topics of that source that the sink reads
     */
    default Optional<String> conflict(
            Map<String, String> sink, Input input, Map<String, String> source, List<Topics> own) {
        return Optional.empty();
    }

    /** Adds the settings of a sink in a pipeline with a mirror. */
    default void besideMirror(Draft draft) {}
}
