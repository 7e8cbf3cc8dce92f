package dev.millrace.connect.deploy;

import dev.millrace.connect.deploy.ConnectCluster.Deployed;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls of a cluster that changes one connector at a time. A failed call throws. */
public interface StepwiseCluster {
    Optional<Deployed> connector(String name);

    void create(String name, Deployed connector);

    void update(String name, Map<String, String> config);

    void delete(String name);

    /** Returns whether a write with this failure has certainly changed nothing. */
    boolean isRefusal(RuntimeException failure);

    /** Saves the connectors for a rollback before they are changed, if there is a history. */
    default void saveBefore(List<Step> changes) {}

    /** Adds the completed changes to the history, if there is one. */
    default void saveAfter(List<Step> changes) {}
}
