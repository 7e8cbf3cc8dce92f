package dev.millrace.pipeline.operate;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.deploy.Change;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The arguments of an operation.
 *
 * @param name a pipeline, or the connector of one of its parts
 * @param tables empty for all
 * @param outputs for {@link Action#CLEAR}, the topics that the next code writes
 * @param rollback for {@link Action#CLEAR}, the changes of the rollback that follows
 */
public record OperationRequest(
        Action action,
        String name,
        List<String> tables,
        List<String> outputs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Change> rollback,
        boolean dryRun) {

    public OperationRequest {
        rollback = Objects.requireNonNullElse(rollback, List.of());
    }

    public OperationRequest(Action action, String name, List<String> tables, boolean dryRun) {
        this(action, name, tables, List.of(), List.of(), dryRun);
    }

    public enum Action {
        VERIFY,
        REPAIR,
        RELOAD,
        RECOMPUTE,
        /** The first half of {@link #RECOMPUTE}, before a rollout. Its tables are the inputs of the next code. */
        CLEAR,
        PURGE;

        /** Returns the word in routes and messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean changes() {
        return action != Action.VERIFY && !dryRun;
    }

    public OperationRequest asDryRun() {
        return new OperationRequest(action, name, tables, outputs, rollback, true);
    }

    /** Returns a name for messages, such as {@code reload of shop}. */
    public String label() {
        return action.word() + " of " + name;
    }
}
