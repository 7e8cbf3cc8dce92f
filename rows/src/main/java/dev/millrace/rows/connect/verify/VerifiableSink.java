package dev.millrace.rows.connect.verify;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.connect.sink.SinkRecord;

/** A sink connector whose target can be read again, and repaired. */
public interface VerifiableSink {

    /** The setting that keeps workers from comparing a sink's tables with their topics now and then, if it is false. */
    String SCRUB_SETTING = "scrub.enable";

    /** Changes nothing in the target. The sink's tasks may run meanwhile, on any worker. */
    SinkTarget openTarget(Map<String, String> settings);

    /**
     * Prepares the target for offsets that begin again, and removes no rows. The sink's tasks are stopped. Can be repeated.
     *
     * @param records passes the records of each ending topic to a predicate, until that returns false
     * @return lines for the user
     */
    default List<String> endTopics(Map<String, String> settings, Consumer<Predicate<SinkRecord>> records) {
        return List.of();
    }

    /**
     * Tells the target's readers how fresh its tables are, at the end of a run.
     *
     * @param asOfMs the time of the source's state that each table shows, by topic
     * @param connectors the names of all connectors of the run
     */
    default void writeFreshness(Map<String, String> settings, Map<String, Long> asOfMs, Set<String> connectors) {}
}
