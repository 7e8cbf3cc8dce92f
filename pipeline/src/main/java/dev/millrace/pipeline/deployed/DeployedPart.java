package dev.millrace.pipeline.deployed;

import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.secret.LiteralSecrets;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.Outline;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A connector or job as its workers have stored it.
 *
 * @param pipeline null outside any pipeline
 * @param type never unknown: a connector whose plugin this worker lacks is a sink if it has topics to read
 * @param config as stored, with references and encrypted values
 * @param reader null for a source
 * @param claims the topics that its pipeline has planned for it; a prefix ends with {@code *}
 */
public record DeployedPart(
        String connector,
        @Nullable String pipeline,
        ConnectorType type,
        Map<String, String> config,
        @Nullable Subscriber reader,
        List<String> claims,
        Wiring wiring) {

    /**
     * Reads a part from the worker's memory.
     *
     * @param existing the cluster's topics
     * @param committed returns the topics for which a group has offsets; called only for a job that the outline does not describe
     */
    public static DeployedPart of(
            RunningWorker worker,
            ConnectorPlan plan,
            Deployment deployment,
            Outline outline,
            Set<String> existing,
            Function<String, Collection<String>> committed) {
        Map<String, String> config = plan.config();
        ConnectorType type = type(worker, config);
        Subscriber reader = type == ConnectorType.SOURCE ? null : readerOf(plan, outline);
        Set<String> used = worker.storage().statuses().topics(plan.name());
        List<String> claims = deployment.claims().getOrDefault(plan.name(), List.of());
        Wiring wiring;
        if (reader == null) {
            wiring = Wiring.ofSource(config, used, claims, existing);
        } else if (reader.isJob()) {
            wiring = outline.job(plan.name(), config)
                    .map(job -> Wiring.ofJob(reader, job.outputs(), config, existing))
                    .orElseGet(() -> Wiring.ofUnknownJob(config, committed.apply(reader.group()), claims));
        } else {
            wiring = Wiring.ofSink(reader, config, used, existing);
        }
        return new DeployedPart(plan.name(), deployment.name(), type, config, reader, claims, wiring);
    }

    private static ConnectorType type(RunningWorker worker, Map<String, String> config) {
        try {
            return ConfiguredPlugins.typeOf(worker.plugins().connector(config));
        } catch (PluginNotFoundException e) {
            return Part.isSink(config) ? ConnectorType.SINK : ConnectorType.SOURCE;
        }
    }

    /** Returns the subscription of a sink or job; null for a source. After a rollback, a job may read other topics than those of its outline. */
    public static @Nullable Subscriber readerOf(ConnectorPlan part, Outline outline) {
        String group = part.config().get(AbstractJobConnector.APPLICATION_ID);
        if (group == null) {
            return Part.isSink(part.config()) ? Subscriber.ofSink(part.name(), part.config()) : null;
        }
        Outline.Job topics = outline.jobs().get(part.name());
        return topics == null
                ? Subscriber.withUnknownTopics(part.name(), Account.Kind.JOB, group)
                : new Subscriber(
                        part.name(),
                        Account.Kind.JOB,
                        group,
                        Set.copyOf(topics.inputs()),
                        Set.of(), // Its group has no offsets for a global table, so that topic never expires.
                        topics.inputPatterns().stream().map(Pattern::compile).toList(),
                        outline.job(part.name(), part.config()).isPresent());
    }

    /** Returns this part with the config that a rollout gives it. A change hides secrets, so those stay. */
    public DeployedPart after(List<Change> rollout) {
        Map<String, String> next = new HashMap<>(config);
        rollout.stream()
                .filter(change -> change.connector().equals(connector) && change.action() == Change.Action.UPDATE)
                .flatMap(change -> change.settings().stream())
                .filter(setting -> !String.valueOf(setting.after()).contains(LiteralSecrets.HIDDEN))
                .forEach(setting -> next.compute(setting.name(), (name, before) -> setting.after()));
        return new DeployedPart(connector, pipeline, type, next, reader, claims, wiring);
    }

    /** Returns the consumer group of a sink, or the application id of a job. */
    public @Nullable String group() {
        return reader == null ? null : reader.group();
    }

    /**
     * Returns whether its config tells its topics. That of a job after a rollback, or of a sink with a reference, does not: the wiring then
     * has the topics that the part has read so far, and its claims.
     */
    public boolean hasKnownTopics() {
        return reader == null || reader.certain();
    }

    public boolean reads(String topic) {
        return wiring.inputs().contains(topic) || (reader != null && reader.certain() && reader.reads(topic));
    }

    /** Returns whether it writes or claims a topic, other than one for failed records. */
    public boolean writes(String topic) {
        return wiring.outputs().contains(topic)
                || (ClaimRules.covers(claims, topic) && !wiring.deadLetters().contains(topic));
    }

    /** Returns whether another part reads a topic of this one. */
    public boolean feeds(DeployedPart other) {
        return wiring.outputs().stream().anyMatch(other::reads)
                || other.wiring.inputs().stream().anyMatch(this::writes);
    }

    /** Leaves out the config, which contains passwords. */
    @Override
    public String toString() {
        return type + " " + connector;
    }
}
