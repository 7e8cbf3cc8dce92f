package dev.millrace.connect.worker.storage;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.json.LenientJson;
import dev.millrace.connect.plan.PlanRecords;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.answer.RunState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The states of connectors and tasks, and the topics they use, in the status topic, in Kafka Connect's format. A state is
 * visible once it is read back. Thread-safe.
 */
public final class StatusStore implements StorageLog.Reader {

    private static final Logger LOG = LoggerFactory.getLogger(StatusStore.class);

    private static final String CONNECTOR = "status-connector-";
    private static final String TASK = "status-task-";
    private static final String TOPIC = "status-topic-";
    private static final String TOPIC_OF = ":connector-";

    private final String topic;
    private final Map<String, Status> connectors = new ConcurrentHashMap<>();
    private final Map<TaskId, Status> tasks = new ConcurrentHashMap<>();
    private final Map<String, Map<String, TopicUse>> topicsByConnector = new ConcurrentHashMap<>();

    /** @param id a field of Millrace's own, which Kafka Connect ignores; {@link Uuid#ZERO_UUID} without it */
    private record TopicUse(int task, long discoveredMs, Uuid id) {}

    /**
     * The state of a connector or task.
     *
     * @param trace the stack trace of the failure, or null
     */
    public record Status(
            RunState state,
            String workerId,
            @Nullable String trace,
            @Nullable String version) {}

    public StatusStore(String topic) {
        this.topic = topic;
    }

    public @Nullable Status connector(String name) {
        return connectors.get(name);
    }

    public @Nullable Status of(WorkId id) {
        return id.namesTask() ? tasks.get(id.taskId()) : connectors.get(id.connector());
    }

    /** Returns all connectors and tasks that have a state. */
    public List<WorkId> ids() {
        return Stream.concat(
                        connectors.keySet().stream().map(WorkId::of),
                        tasks.keySet().stream().map(WorkId::of))
                .toList();
    }

    public SortedMap<TaskId, Status> tasks(String connector) {
        SortedMap<TaskId, Status> found = new TreeMap<>();
        tasks.forEach((task, status) -> {
            if (task.connector().equals(connector)) {
                found.put(task, status);
            }
        });
        return found;
    }

    public Set<String> topics(String connector) {
        return new TreeSet<>(usesOf(connector).keySet());
    }

    public boolean usesTopic(String connector, String used) {
        return usesOf(connector).containsKey(used);
    }

    /** Returns a source's topics with the ids that they had when it wrote to them; {@link Uuid#ZERO_UUID} if that is not known. */
    public Map<String, Uuid> topicIds(String connector) {
        Map<String, Uuid> ids = new HashMap<>();
        usesOf(connector).forEach((used, use) -> ids.put(used, use.id()));
        return ids;
    }

    private Map<String, TopicUse> usesOf(String connector) {
        return topicsByConnector.getOrDefault(connector, Map.of());
    }

    /** Writes a state, and logs a failure. */
    public CompletableFuture<?> put(StorageLog log, WorkId id, Status status, int generation) {
        return append(
                log, id.namesTask() ? TASK + id.taskId() : CONNECTOR + id.connector(), encode(status, generation));
    }

    public void putTopic(StorageLog log, TaskId task, String used, long nowMs) {
        putTopic(log, task.connector(), used, new TopicUse(task.task(), nowMs, Uuid.ZERO_UUID));
    }

    /** Changes the id of a topic that the connector uses. */
    public void putTopicId(StorageLog log, String connector, String used, Uuid id) {
        TopicUse use = usesOf(connector).get(used);
        if (use != null && !use.id().equals(id)) {
            putTopic(log, connector, used, new TopicUse(use.task(), use.discoveredMs(), id));
        }
    }

    private void putTopic(StorageLog log, String connector, String used, TopicUse use) {
        ObjectNode value = JSON.createObjectNode();
        ObjectNode fields = value.putObject("topic")
                .put("name", used)
                .put("connector", connector)
                .put("task", use.task())
                .put("discoverTimestamp", use.discoveredMs());
        if (!use.id().equals(Uuid.ZERO_UUID)) {
            fields.put("id", use.id().toString());
        }
        append(log, TOPIC + used + TOPIC_OF + connector, LenientJson.bytes(value));
    }

    public void remove(StorageLog log, WorkId id) {
        if (id.namesTask()) {
            remove(log, id.taskId());
        } else {
            remove(log, id.connector());
        }
    }

    public void remove(StorageLog log, TaskId task) {
        append(log, TASK + task, null);
    }

    public void remove(StorageLog log, String connector) {
        append(log, CONNECTOR + connector, null);
        removeTopics(log, connector);
    }

    public void removeTopics(StorageLog log, String connector) {
        for (String used : topics(connector)) {
            append(log, TOPIC + used + TOPIC_OF + connector, null);
        }
    }

    private static byte[] encode(Status status, int generation) {
        return LenientJson.bytes(JSON.createObjectNode()
                .put("state", status.state().name())
                .put("trace", status.trace())
                .put("worker_id", status.workerId())
                .put("generation", generation)
                .put("version", status.version()));
    }

    private CompletableFuture<?> append(StorageLog log, String key, byte @Nullable [] value) {
        return log.append(topic, key.getBytes(StandardCharsets.UTF_8), value).whenComplete((metadata, error) -> {
            if (error != null) {
                LOG.warn("Status not written: key={} error={}", key, error.toString());
            }
        });
    }

    @Override
    public void read(ConsumerRecord<byte[], byte[]> record) {
        String key = new String(record.key(), StandardCharsets.UTF_8);
        JsonNode value;
        try {
            value = record.value() == null ? null : JSON.readTree(record.value());
        } catch (IOException e) {
            LOG.warn("Status record that is no JSON: key={} offset={}", key, record.offset());
            return;
        }
        if (key.startsWith(CONNECTOR)) {
            keep(connectors, key.substring(CONNECTOR.length()), value);
        } else if (key.startsWith(TASK)) {
            PlanRecords.readTask(key.substring(TASK.length())).ifPresent(task -> keep(tasks, task, value));
        } else if (key.startsWith(TOPIC) && key.contains(TOPIC_OF)) {
            int split = key.lastIndexOf(TOPIC_OF);
            keepTopic(key.substring(split + TOPIC_OF.length()), key.substring(TOPIC.length(), split), value);
        }
    }

    private void keepTopic(String connector, String used, @Nullable JsonNode value) {
        Map<String, TopicUse> topics = topicsByConnector.computeIfAbsent(connector, c -> new ConcurrentHashMap<>());
        if (value == null) {
            topics.remove(used);
        } else {
            JsonNode use = value.path("topic");
            String id = use.path("id").asText();
            topics.put(
                    used,
                    new TopicUse(
                            use.path("task").asInt(),
                            use.path("discoverTimestamp").asLong(),
                            id.matches("[\\w-]{22}") ? Uuid.fromString(id) : Uuid.ZERO_UUID));
        }
    }

    private static <K> void keep(Map<K, Status> statuses, K key, @Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            statuses.remove(key);
            return;
        }
        try {
            statuses.put(
                    key,
                    new Status(
                            RunState.valueOf(value.path("state").asText()),
                            value.path("worker_id").asText(),
                            value.path("trace").textValue(),
                            value.path("version").textValue()));
        } catch (IllegalArgumentException e) {
            LOG.warn("Status record with an unknown state: key={} state={}", key, value.path("state"));
        }
    }
}
