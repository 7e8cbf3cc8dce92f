package dev.millrace.connect.deploy;

import dev.millrace.connect.secret.LiteralSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster whose writes can fail. An {@link IllegalArgumentException} is a refusal. */
final class MemoryCluster implements ConnectCluster, StepwiseCluster {
    final Map<String, Deployed> connectors = new TreeMap<>();
    final Map<String, Owner> owners = new TreeMap<>();
    final List<String> writes = new ArrayList<>();
    Consumer<String> beforeWrite = write -> {};
    Consumer<String> afterWrite = write -> {};

    @Override
    public Set<String> names() {
        return connectors.keySet();
    }

    @Override
    public Optional<Deployed> connector(String name) {
        return Optional.ofNullable(connectors.get(name));
    }

    @Override
    public Map<String, Owner> owners() {
        return owners;
    }

    @Override
    public Map<String, String> mask(Map<String, String> config) {
        return LiteralSecrets.BY_NAME.mask(config);
    }

    @Override
    public List<Diagnostic> validate(String name, Map<String, String> config) {
        return config.containsKey("invalid") ? List.of(Diagnostic.error(name, "invalid", "is invalid")) : List.of();
    }

    @Override
    public List<ApplyRequest.Topic> missingTopics(List<ApplyRequest.Topic> topics, Consumer<Diagnostic> problems) {
        return topics;
    }

    @Override
    public void createTopic(ApplyRequest.Topic topic) {
        write("topic " + topic.name(), () -> {});
    }

    @Override
    public void create(String name, Deployed connector) {
        write("create " + name, () -> connectors.put(name, connector));
    }

    @Override
    public void update(String name, Map<String, String> config) {
        write(
                "update " + name,
                () -> connectors.computeIfPresent(name, (key, old) -> new Deployed(config, old.state())));
    }

    @Override
    public void delete(String name) {
        write("delete " + name, () -> connectors.remove(name));
    }

    @Override
    public boolean isRefusal(RuntimeException failure) {
        return failure instanceof IllegalArgumentException;
    }

    @Override
    public Map<String, List<String>> claims() {
        return Map.of();
    }

    @Override
    public WriteResult write(List<Step> changes, Cause cause, Supplier<Recheck> recheck) {
        return StepwiseWrite.run(this, changes);
    }

    @Override
    public void saveBefore(List<Step> changes) {
        changes.stream().filter(Step::writesConfig).forEach(step -> write("save " + step.connector(), () -> {}));
    }

    @Override
    public void saveAfter(List<Step> changes) {
        changes.forEach(step -> write(
                "record " + step.connector(),
                () -> owners.compute(
                        step.connector(),
                        (name, old) -> step.deployment() == null || step.after() == null
                                ? null
                                : new Owner(step.deployment(), false))));
    }

    private void write(String write, Runnable effect) {
        beforeWrite.accept(write);
        effect.run();
        writes.add(write);
        afterWrite.accept(write);
    }
}
