package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.history.ConfigForms;
import dev.millrace.connect.deploy.history.History;
import dev.millrace.connect.deploy.history.Inventory;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.ConfigWriter;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads and changes the configs and their history during one request. One thread. */
final class InventoryStore implements AutoCloseable {
    private final ConnectWorker worker;
    private final ConfigForms forms;
    private final @Nullable HistoryTopic topic;

    /** The changes of the history since it was last read. */
    private final Map<String, byte @Nullable []> changes = new LinkedHashMap<>();

    private @Nullable History history;
    private @Nullable ConfigWriter writer;

    /** @param withHistory false for a history that is empty, and drops its changes */
    InventoryStore(ConnectWorker worker, boolean withHistory) {
        this.worker = worker;
        this.forms = new WorkerForms(worker.configSecrets());
        this.topic = withHistory ? new HistoryTopic(worker) : null;
    }

    ConfigForms forms() {
        return forms;
    }

    boolean hasHistory() {
        return topic != null;
    }

    /** Returns the present configs, and the history as it was last read. */
    Inventory inventory() {
        WorkerStorage storage = worker.worker().storage();
        if (history == null) {
            history = new History(readHistory(), changes::put);
            // Another worker may have served the previous request.
            storage.log().readToEndNow(worker.settings().configTopic().name());
        }
        return new Inventory(storage.plan().image().connectors(), history, forms);
    }

    private Map<String, byte[]> readHistory() {
        return topic == null ? Map.of() : topic.read();
    }

    /** Returns whether {@link #update} is all or nothing, and excludes the updates of other workers. */
    boolean isAtomic() {
        return writer().isAtomic();
    }

    private ConfigWriter writer() {
        if (writer == null) {
            writer = worker.worker().storage().configWriter().forRollout();
        }
        return writer;
    }

    /**
     * Writes the commands that a function returns, together with its changes of the history.
     *
     * @param decide gets the newest inventory; it is called again when another worker has written meanwhile
     */
    void update(Function<Inventory, List<PlanCommand>> decide) {
        WorkerStorage storage = worker.writable();
        if (topic != null) {
            topic.ensure();
        }
        changes.clear();
        storage.plan().executeAll(writer(), () -> {
            Map<String, byte[]> records = readHistory();
            if (containsChanges(records)) {
                return PlanStore.Batch.EMPTY;
            }
            changes.clear();
            history = new History(records, changes::put);
            List<PlanCommand> commands = decide.apply(inventory());
            return new PlanStore.Batch(
                    commands,
                    topic == null
                            ? List.of()
                            : changes.entrySet().stream()
                                    .map(change -> topic.record(change.getKey(), change.getValue()))
                                    .toList());
        });
    }

    /** Like {@link #update}, without commands. */
    void updateHistory(Consumer<Inventory> change) {
        update(inventory -> {
            change.accept(inventory);
            return List.of();
        });
    }

    /** Recognizes the previous attempt: a commit can succeed and still end with a fenced producer, if its answer is lost. */
    private boolean containsChanges(Map<String, byte[]> records) {
        return !changes.isEmpty()
                && changes.entrySet().stream()
                        .allMatch(change -> Arrays.equals(records.get(change.getKey()), change.getValue()));
    }

    @Override
    public void close() {
        if (topic != null) {
            topic.close();
        }
    }
}
