package dev.millrace.pipeline.operate;

import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.Suspended;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.pipeline.PipelineException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps connectors stopped during an operation. Each one's target state has a mark with the command and its former state. So after a kill, it
 * can't be resumed, its status names the command, and that command continues. One thread.
 */
public final class Suspension {

    private final ConnectWorker worker;
    private final String command;

    /** @param command finishes the operation, such as {@code verify shop --repair}; a repetition must give the same text */
    public Suspension(ConnectWorker worker, String command) {
        this.worker = worker;
        this.command = command;
        worker.catchUp();
    }

    /** Returns the connectors that this command keeps stopped, also since an earlier attempt. */
    public List<String> connectors() {
        return marks().entrySet().stream()
                .filter(mark -> mark.getValue().command().equals(command))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** @throws PipelineException if another command keeps one of the connectors stopped */
    public void requireFree(Collection<String> connectors) {
        marks().forEach((name, mark) -> {
            if (connectors.contains(name) && !mark.command().equals(command)) {
                throw new PipelineException(name + " is " + mark.reason());
            }
        });
    }

    /** Stops connectors, and waits until their tasks have ended on all workers. */
    public void stop(Collection<String> connectors) {
        requireFree(connectors);
        execute(connectors.stream()
                .distinct()
                .map(name -> suspend(name, notes(name)))
                .toList());
        connectors.forEach(worker.worker()::awaitTasksEnded);
    }

    /** Returns the notes that are stored with a stopped connector. */
    public Map<String, String> notes(String connector) {
        Suspended mark = marks().get(connector);
        return mark == null ? Map.of() : mark.notes();
    }

    /** Stores a short text without secrets with a stopped connector, until the {@link #end}. */
    public void note(String connector, String key, String value) {
        Map<String, String> notes = new TreeMap<>(notes(connector));
        notes.put(key, value);
        worker.execute(suspend(connector, notes));
    }

    /** Returns all {@link #connectors} to their former states. Call it after a failure too, if they can run as they are. */
    public void end() {
        execute(connectors().stream()
                .<PlanCommand>map(PlanCommand.EndSuspension::new)
                .toList());
    }

    /** Stops connectors, and then {@linkplain #end ends} the suspension. A cancel waits until they have started again. */
    public void restart(List<String> connectors, OperationContext context) throws InterruptedException {
        context.onCancel(Cancellation.atNextStep(""));
        try {
            stop(connectors);
        } finally {
            end();
        }
        context.onCancel(Cancellation.atOnce(""));
    }

    private PlanCommand suspend(String connector, Map<String, String> notes) {
        return new PlanCommand.Suspend(connector, command, System.currentTimeMillis(), notes);
    }

    private void execute(List<PlanCommand> commands) {
        WorkerStorage storage = worker.writable();
        storage.plan().executeAll(storage.configWriter().forRollout(), () -> new PlanStore.Batch(commands, List.of()));
    }

    private Map<String, Suspended> marks() {
        return worker.worker().storage().plan().image().suspended();
    }
}
