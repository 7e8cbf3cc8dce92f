package dev.millrace.connect.deploy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A deployment with its present connectors.
 *
 * @param name null for the connectors that no deployment owns
 * @param local whether it owns no connector and has no history, as that of a run or of a pipeline file without a name
 * @param claims the claimed topics of each connector, by its name
 * @param annotations the facts that the deployment's client has stored with it; their secrets are readable
 */
public record Deployment(
        @Nullable String name, boolean local, Map<String, List<String>> claims, Map<String, String> annotations) {

    /** The annotation that lists connectors, one a line. Those without an owner are shown together, under the annotations' name. */
    public static final String MEMBERS = "members";

    /** Leaves out the annotations, which contain passwords. */
    @Override
    public String toString() {
        return name + " " + claims.keySet();
    }
}
