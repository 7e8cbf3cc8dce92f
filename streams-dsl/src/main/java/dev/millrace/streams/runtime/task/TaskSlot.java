package dev.millrace.streams.runtime.task;

import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.StreamTask;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A task that this thread has been given, on its way from assigned to running:
 *
 * <pre>
 *   PENDING ── committed offsets known, task built ──▶ RESTORING ── changelogs read ──▶ RUNNING
 *      ▲                                                                                  │
 *      └────────────────────── an error: back to what is committed ──────────────────────┘
 * </pre>
 */
public final class TaskSlot {

    public final TaskId id;

    /** The slot of a {@link dev.millrace.streams.runtime.StandbyTask} only holds its tables, and stays pending. */
    final boolean standby;

    public final Set<TopicPartition> partitions = new HashSet<>();
    /** Changelogs that are still being read. */
    public final Set<TopicPartition> restoring = new HashSet<>();
    /** The last committed offsets; absent for partitions without one. */
    public final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();

    /** The metadata of these offsets. */
    public final Map<TopicPartition, String> committedMetadata = new HashMap<>();

    public final Map<TopicPartition, Long> lastFetched = new ConcurrentHashMap<>();
    public final Set<TopicPartition> changelogs = new HashSet<>();

    /** The last report to the group, which stands while the task is rebuilt; null before the first. */
    public @Nullable StateLag reportedLag;

    /** Null while pending. */
    private @Nullable StreamTask task;

    public TaskSlot(TaskId id) {
        this(id, false);
    }

    public TaskSlot(TaskId id, boolean standby) {
        this.id = id;
        this.standby = standby;
    }

    public void built(StreamTask built) {
        task = built;
    }

    public void onCommitted(TopicPartition partition, OffsetAndMetadata offset) {
        committed.put(partition, offset.offset());
        committedMetadata.put(partition, offset.metadata());
    }

    public void backToPending() {
        StreamTask dropped = task;
        task = null;
        changelogs.clear();
        restoring.clear();
        committed.clear();
        committedMetadata.clear();
        if (dropped != null) {
            dropped.graph().close();
        }
    }

    public boolean pending() {
        return task == null;
    }

    public boolean running() {
        return task != null && restoring.isEmpty();
    }

    /** Returns a number that grows as the task commits its input. */
    long committedSum() {
        return committed.values().stream().mapToLong(Long::longValue).sum();
    }

    public AssignedTask describe() {
        return new AssignedTask(id, Set.copyOf(partitions), Set.copyOf(changelogs), running(), committed, lastFetched);
    }

    public StreamTask task() {
        StreamTask built = task;
        if (built == null) {
            throw new IllegalStateException("Task " + id + " is not built yet");
        }
        return built;
    }
}
