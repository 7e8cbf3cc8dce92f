package dev.millrace.streams.disk;

import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.plan.TaskId;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the local state of one process, whose identity's lock keeps other processes out. Any thread. */
public final class StateDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);

    private static final String UNLOGGED = "~unlogged";

    private final Path root;
    private final MemoryBudget budget;
    private final Map<Path, DiskStorage> users = new HashMap<>();
    private final Map<Path, Long> unusedSinceMs = new HashMap<>();

    /** Takes over the folder from the previous run. */
    public StateDirectory(Path root, MemoryBudget budget) {
        this.root = root;
        this.budget = budget;
        if (Files.exists(scratch(root))) {
            delete(scratch(root));
        }
        if (tableFolders().stream().anyMatch(folder -> Files.exists(folder.resolve(DiskStorage.ROCKSDB)))) {
            // Overlaps with joining the group. The first table that needs the library reports a failure.
            var loader = new Thread(RocksOptions::loadLibrary, "rocksdb-loader");
            loader.setUncaughtExceptionHandler((thread, e) -> LOG.debug("RocksDB is not loaded in advance", e));
            loader.setDaemon(true);
            loader.start();
        }
    }

    /** Returns the folder for files that don't outlive their task. */
    public static Path scratch(Path root) {
        return root.resolve("scratch");
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** Opens the table of a changelog partition. A thread that hangs while its task moves to another one loses the table here. */
    public DiskStorage open(String changelog, TaskId task) {
        return open(changelog, task, false);
    }

    private DiskStorage open(String name, TaskId task, boolean isOnlyCopy) {
        Path folder = root.resolve("tables").resolve(name + "-" + task.partition());
        var storage = new DiskStorage(folder, budget, task, isOnlyCopy);
        // A later user waits at this lock until all earlier ones are closed.
        synchronized (storage) {
            storage.load(register(folder, storage));
        }
        return storage;
    }

    private synchronized @Nullable DiskStorage register(Path folder, DiskStorage storage) {
        unusedSinceMs.remove(folder);
        return users.put(folder, storage);
    }

    /** Opens the table of a store without a changelog. No topic has a tilde in its name. */
    public DiskStorage openUnlogged(String store, TaskId task) {
        return open(URLEncoder.encode(store, StandardCharsets.UTF_8) + UNLOGGED, task, true);
    }

    /** Opens the global table of a topic. It belongs to no task that an assignment knows. */
    public DiskStorage openGlobal(String topic) {
        return open(topic + "~global", new TaskId(-1, 0));
    }

    /** Returns the tasks that have state here, each with the sum of its tables' offsets. */
    public Map<TaskId, Long> offsetSums() {
        return offsetSums(tableFolders());
    }

    /** Returns the same without the tables that have no changelog, so that the sums compare with the ends of changelogs. */
    public Map<TaskId, Long> changelogOffsetSums() {
        return offsetSums(tableFolders().stream()
                .filter(folder -> !folder.getFileName().toString().contains(UNLOGGED))
                .toList());
    }

    private static Map<TaskId, Long> offsetSums(List<Path> folders) {
        var sums = new TreeMap<TaskId, Long>();
        for (Path folder : folders) {
            TaskHint hint = TaskHint.read(folder);
            if (hint != null) {
                sums.merge(hint.task(), hint.offset(), Long::sum);
            }
        }
        return sums;
    }

    /**
     * Leaves those tables out of the sums whose changelog was deleted, as by a reset of the application.
     *
     * @param topicIds the present ones by name; zero for a topic that is missing
     */
    public void forgetOutdated(Map<String, Uuid> topicIds) {
        for (Path folder : tableFolders()) {
            TaskHint hint = TaskHint.read(folder);
            String changelog = folder.getFileName().toString().replaceFirst("-\\d+$", "");
            if (hint != null && hint.isOutdatedBy(topicIds.get(changelog))) {
                delete(TaskHint.file(folder));
            }
        }
    }

    /** Returns whether any thread has a table of the task open. */
    public synchronized boolean isInUse(TaskId task) {
        return users.values().stream()
                .anyMatch(storage -> storage.isOpen() && storage.task().equals(task));
    }

    /** Deletes the tables that calls of this method have found unused for the delay. */
    public synchronized void removeUnused(long nowMs, long delayMs) {
        users.values().removeIf(storage -> !storage.isOpen());
        for (Path folder : tableFolders()) {
            if (!users.containsKey(folder)
                    && nowMs - unusedSinceMs.computeIfAbsent(folder, first -> nowMs) >= delayMs) {
                unusedSinceMs.remove(folder);
                delete(folder);
                LOG.info("Unused local state deleted: folder={}", folder);
            }
        }
    }

    private List<Path> tableFolders() {
        Path tables = root.resolve("tables");
        if (!Files.isDirectory(tables)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(tables)) {
            return folders.toList();
        } catch (IOException e) {
            throw new StreamsException(
                    "The local state in " + tables + " can't be read (" + e + "): check its permissions.", e);
        }
    }

    static void delete(Path folder) {
        try {
            Utils.delete(folder.toFile());
        } catch (IOException e) {
            throw new StreamsException(
                    "The local state in " + folder + " can't be deleted (" + e + "): check its permissions.", e);
        }
    }
}
