package dev.millrace.pipeline.graph;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.WorkerProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The share of a run's input that is processed.
 *
 * @param done the records of the sources that their slowest sink or job has read
 * @param total the records that the sources have read, and their estimates of the rest
 */
public record Completion(long done, long total) {

    /** Returns nothing while a source has no estimate, while a part has read nothing, as when it waits for a first load, and when all records are done. */
    public static Optional<Completion> of(Progress progress) {
        List<WorkerProgress.Connector> sources = progress.worker().connectors().stream()
                .filter(connector -> connector.type() == ConnectorType.SOURCE)
                .toList();
        long read = 0;
        long remaining = 0;
        Map<String, Long> written = new HashMap<>();
        for (WorkerProgress.Connector source : sources) {
            if (source.remaining() < 0 || source.compared() > 0) {
                return Optional.empty();
            }
            read += source.counts().read() - source.counts().underWay();
            remaining += source.remaining() + source.counts().underWay();
            source.counts().byTopic().forEach((topic, count) -> written.merge(topic, count, Long::sum));
        }
        long lag = progress.graph().parts().stream()
                .mapToLong(part -> lag(part, written, progress))
                .reduce(0, Math::max);
        boolean isUnread = read > 0 && lag >= read;
        return remaining + lag == 0 || isUnread
                ? Optional.empty()
                : Optional.of(new Completion(read - lag, read + remaining));
    }

    /** Returns the records of this run's sources that a part on this worker has yet to read. */
    private static long lag(Part part, Map<String, Long> written, Progress progress) {
        Subscriber input = part.input();
        Optional<WorkerProgress.Connector> local = progress.connector(part.connector());
        if (input == null || local.isEmpty()) {
            return 0;
        }
        long lag = 0;
        for (Map.Entry<String, Long> topic : written.entrySet()) {
            if (input.reads(topic.getKey())) {
                lag += topic.getValue()
                        - (input.isJob() ? 0 : local.get().counts().byTopic().getOrDefault(topic.getKey(), 0L));
            }
        }
        // A job does not count by topic.
        return input.isJob() ? lag - progress.processed(part.connector()) : lag;
    }
}
