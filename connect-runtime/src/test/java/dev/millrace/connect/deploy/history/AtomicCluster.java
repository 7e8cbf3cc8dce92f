package dev.millrace.connect.deploy.history;

import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.FormerClaims;
import dev.millrace.connect.deploy.Recheck;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.WriteResult;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.secret.LiteralSecrets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A cluster with a history, which writes a rollout at once. */
public final class AtomicCluster implements ConnectCluster, ConfigForms {
    public final Map<String, ConnectorPlan> connectors = new TreeMap<>();
    final Map<String, byte[]> topic = new HashMap<>();

    /** Runs once, between the comparison of the next rollout and its write. */
    public Runnable meanwhile = () -> {};

    public final Set<String> topicsWithRecords = new HashSet<>();

    private long nowMs;

    History history() {
        return new History(topic, (key, value) -> topic.compute(key, (same, old) -> value));
    }

    public Inventory inventory() {
        return new Inventory(connectors, history(), this);
    }

    /** Writes a config as a plain REST call does. */
    void put(String name, Map<String, String> config, TargetState state) {
        connectors.put(name, new ConnectorPlan(name, config, 0, state, List.of(), 0, null, null, false));
    }

    @Override
    public WriteResult write(List<Step> changes, Cause cause, Supplier<Recheck> recheck) {
        Runnable other = meanwhile;
        meanwhile = () -> {};
        other.run();
        Recheck result = recheck.get();
        if (!result.conflicts().isEmpty()) {
            return new WriteResult(Map.of(), result.conflicts());
        }
        if (result.needed()) {
            var recorder = new RolloutRecorder(inventory(), changes, nowMs++);
            recorder.saveBefore();
            recorder.saveAfter(cause);
            for (Step step : changes) {
                if (step.after() == null) {
                    connectors.remove(step.connector());
                } else {
                    put(step.connector(), step.after().config(), step.after().state());
                }
            }
        }
        return WriteResult.of(changes, Change.Outcome.APPLIED, List.of());
    }

    @Override
    public Set<String> names() {
        return connectors.keySet();
    }

    @Override
    public Optional<Deployed> connector(String name) {
        return inventory().connector(name);
    }

    @Override
    public Map<String, Owner> owners() {
        return inventory().owners();
    }

    @Override
    public Map<String, List<String>> claims() {
        return inventory().claims();
    }

    @Override
    public List<FormerClaims.Entry> formerClaims() {
        return inventory().formerClaims();
    }

    @Override
    public SortedSet<String> topicsWithRecords(Predicate<String> selected) {
        return topicsWithRecords.stream().filter(selected).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Map<String, String> mask(Map<String, String> config) {
        return masked(config);
    }

    @Override
    public List<Diagnostic> validate(String name, Map<String, String> config) {
        return List.of();
    }

    @Override
    public List<ApplyRequest.Topic> missingTopics(List<ApplyRequest.Topic> topics, Consumer<Diagnostic> problems) {
        return List.of();
    }

    @Override
    public void createTopic(ApplyRequest.Topic wanted) {
        throw new IllegalStateException("No topic is reported as missing");
    }

    @Override
    public Map<String, String> revealed(Map<String, String> stored) {
        return stored;
    }

    @Override
    public Map<String, String> toStore(Map<String, String> config) {
        return config;
    }

    @Override
    public Map<String, String> masked(Map<String, String> config) {
        return LiteralSecrets.BY_NAME.mask(config);
    }
}
