package dev.millrace.pipeline.expiry;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.Outline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The topics that a group of workers writes, and its sinks and jobs. The topics of other groups on the same brokers have other readers.
 *
 * @param claims topics, and prefixes with a final {@code *}
 * @param sources the config of a source that has written the topic, by topic
 */
record Scope(List<String> claims, Map<String, Map<String, String>> sources, List<Subscriber> readers) {

    /** @param ofRun the sinks and jobs of this process's run, also those in other processes */
    static Scope of(ConnectWorker worker, List<Subscriber> ofRun) {
        Deployment run = worker.worker().localDeployment();
        List<String> claims = new ArrayList<>();
        Map<String, Outline> outlines = new HashMap<>();
        for (Deployment deployment : run == null ? new Annotations(worker).deployments() : List.of(run)) {
            Outline outline = Outline.of(deployment.annotations());
            deployment.claims().forEach((connector, claimed) -> {
                claims.addAll(claimed);
                outlines.put(connector, outline);
            });
        }
        WorkerStorage storage = worker.worker().storage();
        Map<String, Map<String, String>> sources = new HashMap<>();
        List<Subscriber> readers = new ArrayList<>(ofRun);
        for (ConnectorPlan part : storage.plan().image().connectors().values()) {
            String group = part.config().get(AbstractJobConnector.APPLICATION_ID);
            if (group != null) {
                readers.add(job(part, group, outlines.getOrDefault(part.name(), Outline.EMPTY)));
            } else if (Part.isSink(part.config())) {
                readers.add(Subscriber.ofSink(part.name(), part.config()));
            } else {
                storage.statuses().topics(part.name()).forEach(topic -> sources.put(topic, part.config()));
            }
        }
        return new Scope(claims, sources, readers);
    }

    /** After a rollback, a job may read other topics than those of its outline. */
    private static Subscriber job(ConnectorPlan job, String group, Outline outline) {
        Outline.Job topics = outline.jobs().get(job.name());
        return topics == null
                ? Subscriber.withUnknownTopics(job.name(), Account.Kind.JOB, group)
                : new Subscriber(
                        job.name(),
                        Account.Kind.JOB,
                        group,
                        Set.copyOf(topics.inputs()),
                        Set.of(), // Its group has no offsets for a global table, so that topic stays whole.
                        topics.inputPatterns().stream().map(Pattern::compile).toList(),
                        outline.job(job.name(), job.config()).isPresent());
    }

    boolean writes(String topic) {
        return sources.containsKey(topic) || ClaimRules.covers(claims, topic);
    }

    /** Returns the kind that a topic would have if its source had created it. The plan can't know the topics behind a router. */
    Optional<TopicKind> kindOf(String topic) {
        return TopicKindClient.createdBy(sources.getOrDefault(topic, Map.of()), topic);
    }
}
