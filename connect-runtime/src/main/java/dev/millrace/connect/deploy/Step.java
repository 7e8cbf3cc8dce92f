package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change with the configs that make and undo it. Null stands for an absent connector.
 *
 * @param formerDeployment the connector's owner before the change
 * @param deployment the connector's owner
 */
public record Step(
        Change change,
        @Nullable Deployed before,
        @Nullable Deployed after,
        @Nullable String formerDeployment,
        @Nullable String deployment,
        List<String> claims) {
    public String connector() {
        return change.connector();
    }

    public boolean writesConfig() {
        return change.action().writesConfig();
    }

    boolean changes() {
        return change.action() != Change.Action.NONE;
    }

    /** Returns whether two steps differ at most in the target state, which a rollout leaves as it is. */
    boolean isSameAs(Step other) {
        return connector().equals(other.connector())
                && change.action() == other.change.action()
                && Objects.equals(config(before), config(other.before))
                && Objects.equals(config(after), config(other.after))
                && Objects.equals(formerDeployment, other.formerDeployment)
                && claims.equals(other.claims);
    }

    static @Nullable Map<String, String> config(@Nullable Deployed connector) {
        return connector == null ? null : connector.config();
    }

    /** Leaves out the configs, which contain passwords. */
    @Override
    public String toString() {
        return change.toString();
    }
}
