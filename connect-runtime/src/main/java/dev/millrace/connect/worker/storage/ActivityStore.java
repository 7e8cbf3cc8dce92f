package dev.millrace.connect.worker.storage;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * The activity of all connectors and tasks. Workers share it through a topic with small segments: in the status topic, these frequent
 * records would pile up for a week. Thread-safe.
 */
public final class ActivityStore implements StorageLog.Reader {
    public static final Map<String, String> TOPIC_SETTINGS =
            Map.of(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(4 << 20));

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);

    /** Takes the place of a task's number in the key of a connector's due repairs. Workers of all releases share these records. */
    private static final int REPAIRS = -2;

    private final @Nullable String topic;
    private final Map<WorkId, Activity> activities = new ConcurrentHashMap<>();
    private final Map<WorkId, Activity> own = new ConcurrentHashMap<>();
    /** The last results of {@link #updateRepairs} that have yet to be read back. */
    private final Map<String, List<Problem>> unreadRepairs = new ConcurrentHashMap<>();

    private final Object updating = new Object();
    private final Map<String, List<Problem>> findings = new ConcurrentHashMap<>();
    private volatile Map<String, Map<String, Long>> freshness = Map.of();
    private volatile Set<String> connectors = Set.of();

    /** @param topic null to keep this worker's activity in memory only */
    public ActivityStore(@Nullable String topic) {
        this.topic = topic;
    }

    public Activity of(WorkId id) {
        return activities.getOrDefault(id, Activity.NONE);
    }

    /** Like {@link #of}, but current for this worker's parts also while the brokers take no records. */
    public Activity latest(WorkId id) {
        return own.getOrDefault(id, of(id));
    }

    /** @param activity null when the part has left this worker */
    public void onOwn(WorkId id, @Nullable Activity activity) {
        own.compute(id, (key, old) -> activity);
    }

    /** Returns the problems that this worker has found in a connector's topics, such as pending dead letters. They become part of its activity. */
    public List<Problem> findings(String connector) {
        return findings.getOrDefault(connector, List.of());
    }

    /** Replaces a connector's findings of one kind. */
    public synchronized void onFindings(String connector, Code kind, List<Problem> problems) {
        List<Problem> all = Stream.concat(
                        findings(connector).stream().filter(found -> found.code() != kind), problems.stream())
                .sorted(Comparator.comparing(Problem::code))
                .toList();
        findings.compute(connector, (name, old) -> all.isEmpty() ? null : all);
    }

    /** Passes the times of the source's states that a sink's tables show to one of its tasks. */
    public void tellFreshness(String sink, TargetFigures figures) {
        Map<String, Long> times = freshness.get(sink);
        figures.setConnectors(connectors);
        figures.setFreshness(times);
    }

    /** @param existing the names of all connectors */
    public void onFreshness(Map<String, Map<String, Long>> bySink, Set<String> existing) {
        connectors = existing;
        freshness = bySink;
    }

    /** Returns whether a connector or task is on this worker. */
    public boolean isOwn(WorkId id) {
        return own.containsKey(id);
    }

    /** @param activity null to remove it */
    public CompletableFuture<?> put(StorageLog log, WorkId id, @Nullable Activity activity) {
        if (topic == null) {
            activities.compute(id, (key, old) -> activity);
            return CompletableFuture.completedFuture(id);
        }
        try {
            return log.append(
                    topic, JSON.writeValueAsBytes(id), activity == null ? null : JSON.writeValueAsBytes(activity));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the problems of a connector that outlast its tasks. */
    List<Problem> repairs(String connector) {
        return of(new WorkId(connector, REPAIRS)).problems();
    }

    /** Changes the repairs, and completes when that is read back. Each change on this worker starts from the result of the one before. */
    CompletableFuture<?> updateRepairs(StorageLog log, String connector, UnaryOperator<List<Problem>> change) {
        synchronized (updating) {
            List<Problem> before = unreadRepairs.getOrDefault(connector, repairs(connector));
            List<Problem> after = change.apply(before);
            if (after.equals(before)) {
                return CompletableFuture.allOf();
            }
            unreadRepairs.put(connector, after);
            return put(log, new WorkId(connector, REPAIRS), after.isEmpty() ? null : Activity.ofProblems(after))
                    .thenCompose(written -> topic == null ? CompletableFuture.allOf() : log.readToEnd(topic))
                    .whenComplete((read, failure) -> unreadRepairs.remove(connector, after));
        }
    }

    @Override
    public void read(ConsumerRecord<byte[], byte[]> record) {
        try {
            Activity activity = record.value() == null ? null : JSON.readValue(record.value(), Activity.class);
            activities.compute(JSON.readValue(record.key(), WorkId.class), (key, old) -> activity);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
