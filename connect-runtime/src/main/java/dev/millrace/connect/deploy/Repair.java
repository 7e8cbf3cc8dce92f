package dev.millrace.connect.deploy;

import java.util.List;
import java.util.function.Consumer;

/**
 * A change of an existing topic or of offsets, which a rollout makes before it creates topics and writes configs.
 *
 * @param description such as {@code change topic orders to keep all records}
 * @param needed whether its failure ends the rollout
 * @param after runs at the end of the rollout if the action has begun, also after a failure
 */
public record Repair(String description, boolean needed, Runnable action, Runnable after) {

    /** Finds the repairs for the steps of a valid rollout, and changes nothing. */
    public interface Finder {
        Finder NONE = (steps, problems) -> List.of();

        List<Repair> find(List<Step> steps, Consumer<Diagnostic> problems);
    }
}
