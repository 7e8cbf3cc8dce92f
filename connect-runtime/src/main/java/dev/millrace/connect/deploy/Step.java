package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import org.jspecify.annotations.Nullable;

/**
 * A change with the configs that make and undo it. Null stands for an absent connector.
 *
 * @param deployment the connector's owner
 */
record Step(
        Change change,
        @Nullable Deployed before,
        @Nullable Deployed after,
        @Nullable String deployment) {
    String connector() {
        return change.connector();
    }

    /** Leaves out the configs, which contain passwords. */
    @Override
    public String toString() {
        return change.toString();
    }
}
