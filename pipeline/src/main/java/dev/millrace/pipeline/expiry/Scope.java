package dev.millrace.pipeline.expiry;

import dev.millrace.connect.deploy.ClaimRules;
import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.deploy.TopicKind;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.TopicKindClient;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.rows.connect.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The topics that a group of workers writes, and its sinks and jobs. The topics of other groups on the same brokers have other readers.
 *
 * @param claims topics, and prefixes with a final {@code *}
 * @param sources the config of a source that has written the topic, by topic
 * @param histories the readers that keep each version of a row
 */
record Scope(
        List<String> claims,
        Map<String, Map<String, String>> sources,
        List<Subscriber> readers,
        List<Subscriber> histories) {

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
        List<Subscriber> histories = new ArrayList<>();
        for (ConnectorPlan part : storage.plan().image().connectors().values()) {
            Subscriber reader = DeployedPart.readerOf(part, outlines.getOrDefault(part.name(), Outline.EMPTY));
            if (reader != null) {
                readers.add(reader);
                if (History.isEnabled(part.config())) {
                    histories.add(reader);
                }
            } else {
                storage.statuses().topics(part.name()).forEach(topic -> sources.put(topic, part.config()));
            }
        }
        return new Scope(claims, sources, readers, histories);
    }

    /** Keeps compaction from the topics of a history, which the pipeline of their writer may not know of. */
    TopicKind forReaders(String topic, TopicKind kind) {
        return kind == TopicKind.TABLE && histories.stream().anyMatch(reader -> reader.reads(topic))
                ? TopicKind.ARCHIVE
                : kind;
    }

    boolean writes(String topic) {
        return sources.containsKey(topic) || ClaimRules.covers(claims, topic);
    }

    /** Returns the kind that a topic would have if its source had created it. The plan can't know the topics behind a router. */
    Optional<TopicKind> kindOf(String topic) {
        return TopicKindClient.createdBy(sources.getOrDefault(topic, Map.of()), topic);
    }
}
