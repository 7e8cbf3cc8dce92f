package dev.millrace.connect.deploy;

import dev.millrace.connect.plan.TargetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The cluster that a deployment changes. Configs have their passwords in clear text. A failed call throws. */
public interface ConnectCluster {
    /** An existing connector. */
    record Deployed(Map<String, String> config, TargetState state) {}

    /**
     * A connector's membership in a deployment.
     *
     * @param drifted whether another tool has changed or recreated the connector since it was deployed
     */
    record Owner(String deployment, boolean drifted) {}

    Set<String> names();

    Optional<Deployed> connector(String name);

    /** Returns the owners of the existing connectors that have one. */
    Map<String, Owner> owners();

    /** Returns the config with its secrets hidden. */
    Map<String, String> mask(Map<String, String> config);

    List<Problem> validate(String name, Map<String, String> config);

    /** Returns the topics that don't exist, and reports those that differ or can't be created. */
    List<ApplyRequest.Topic> missingTopics(List<ApplyRequest.Topic> topics, Consumer<Problem> problems);

    void createTopic(ApplyRequest.Topic topic);

    void create(String name, Deployed connector);

    void update(String name, Map<String, String> config);

    void delete(String name);

    /** Returns whether a write with this failure has certainly changed nothing. */
    boolean isRefusal(RuntimeException failure);

    /** Saves a connector for a rollback, before it is changed. Also called for a new one, to check the history. */
    void saveBefore(String name);

    /** Adds a completed change to the history. */
    void saveAfter(Change change, @Nullable String deployment);
}
