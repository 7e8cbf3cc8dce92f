package dev.millrace.pipeline.operate.purge;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.history.Footprint;
import dev.millrace.connect.deploy.history.Footprint.Stage;
import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.FormerConnector;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.connect.worker.deployment.Footprints;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.operate.Cancellation;
import dev.millrace.pipeline.operate.Operation;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Deletes parts, and then their data. The footprints in the history tell a repetition what is left. A run has none, so its parts go last.
 * An unreachable database or registry does not keep the topics from being deleted.
 */
public final class Purge implements Operation {

    @Override
    public OperationReport run(OperationRequest request, OperationContext context) throws InterruptedException {

        if (context.isLive() && context.worker().worker().localDeployment() != null) {
            throw new PipelineException("a run is using this worker: stop it, and then purge its data");
        }
        try {
            return new Attempt(request, context).run();
        } catch (KafkaException e) {
            throw new PipelineException(
                    context.worker().worker().secrets().hide(e.getMessage() + "; then repeat the purge"), e);
        }
    }

    private static final class Attempt {

        private final OperationRequest request;
        private final OperationContext context;
        private final ConnectWorker worker;
        private final BrokerCleanup brokers;
        private final List<PurgeReport.Failure> failures = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private Remains remains;

        Attempt(OperationRequest request, OperationContext context) {
            this.request = request;
            this.context = context;
            this.worker = context.worker();
            this.brokers = new BrokerCleanup(worker);
            this.remains = Remains.of(request.name(), context);
        }

        OperationReport run() throws InterruptedException {
            List<String> present = remains.names(Remains.Part::exists);
            if (!request.dryRun()) {
                context.onCancel(
                        Cancellation.refused(
                                "it is deleting the parts and their data, which can't be undone. Wait for its end, and apply the pipeline again"));
                if (context.isLive()) {
                    stop(present);
                    delete(present);
                    remains = Remains.of(request.name(), context);
                }
                step("noting the purge");
                save(footprint -> footprint.stage() == Stage.USED
                        ? footprint.copy(footprint.deployment(), Stage.PURGING)
                        : footprint);
                resetSources();
            }
            Ownership.Cluster cluster = brokers.read(remains);
            var ownership = new Ownership(remains, cluster);
            var schemas = new SchemaCleanup(worker, remains);
            if (!request.dryRun()) {
                resetTargets(cluster, ownership);
                deleteData(ownership);
                step("deleting the schemas");
            }
            attempt("schemas", () -> schemas.run(ownership, request.dryRun()));
            if (!request.dryRun() && failures.isEmpty()) {
                step("noting what stays");
                save(footprint -> footprint.remainder(ownership.keptTopics.keySet(), ownership.keptGroups.keySet()));
                if (!context.isLive()) {
                    present.forEach(name -> worker.execute(new PlanCommand.RemoveConnector(name)));
                }
            }
            return new PurgeReport(request.dryRun()).of(present, remains, ownership, schemas, notes, failures);
        }

        /** A deletion ends the tracking of a source's topics, so that list has to be final before. */
        private void stop(List<String> present) throws InterruptedException {
            context.progress("stopping " + Plural.of(present.size(), "part"));
            present.forEach(name -> worker.setTargetState(name, TargetState.STOPPED));
            remains.parts().forEach(part -> worker.worker().awaitTasksEnded(part.connector()));
            remains.names(part -> part.exists() && part.isSource())
                    .forEach(name -> attempt(name, () -> FormerConnector.fenceSource(worker, name)));
        }

        private void release(Remains.Part source) {
            FormerConnector.releaseSource(worker, source.connector(), source.config()).stream()
                    .map(line -> source + ": " + line)
                    .filter(line -> !notes.contains(line))
                    .forEach(notes::add);
        }

        /** Releases the mirrors first, since the rollout would not report what it drops. */
        private void delete(List<String> present) throws InterruptedException {
            context.progress("deleting " + Plural.of(present.size(), "part"));
            remains.parts().stream()
                    .filter(part -> part.exists() && part.isSource())
                    .forEach(part -> attempt(part.connector(), () -> release(part)));
            for (Diagnostic problem : new Deployments(worker, InstantSource.system())
                    .delete(present, List.of(), false)
                    .problems()) {
                if (problem.blocks()) {
                    throw new ConnectException(problem.message());
                }
            }
        }

        private void resetSources() throws InterruptedException {
            for (Remains.Part part : remains.parts()) {
                if (part.isSource()) {
                    step("deleting the offsets of " + part);
                    attempt(part.connector(), () -> {
                        release(part);
                        FormerConnector.resetSource(worker, part.connector(), part.config());
                    });
                }
            }
        }

        /** For a deleted topic, the offsets stay in the target: by them, a sink recognizes a new topic and the rows that it has already. */
        private void resetTargets(Ownership.Cluster cluster, Ownership ownership) throws InterruptedException {
            for (Remains.Part part : remains.parts()) {
                var sink = Subscriber.ofSink(part.connector(), part.config());
                Set<String> committed = cluster.groups().getOrDefault(sink.group(), Set.of());
                if (part.config().isEmpty()
                        || !part.footprint().groups().contains(sink.group())
                        || ownership.keptGroups.containsKey(sink.group())) {
                    continue;
                }
                Map<Boolean, List<String>> byDeletion = cluster.topics().stream()
                        .filter(topic -> sink.reads(topic) || committed.contains(topic))
                        .collect(Collectors.partitioningBy(ownership.topics::contains));
                step("preparing the target of " + part + " for new topics");
                endTopics(part, byDeletion.getOrDefault(true, List.of()));
                List<String> staying = byDeletion.getOrDefault(false, List.of());
                if (!staying.isEmpty()) {
                    step("deleting the offsets in the target of " + part);
                    attempt(part.connector(), () -> FormerConnector.resetTarget(worker, part.config(), staying));
                }
            }
        }

        /** A target that is gone must not keep the purge from ending. */
        private void endTopics(Remains.Part part, List<String> topics) {
            try (OpenSink sink = OpenSink.of(worker.worker(), part.connector(), part.config())
                    .orElse(null)) {
                if (sink != null) {
                    sink.endTopics(topics).forEach(line -> notes.add(part + ": " + line));
                }
            } catch (RuntimeException e) {
                notes.add(worker.worker()
                        .secrets()
                        .hide("warning: the target of " + part + " is not prepared for new topics (" + e.getMessage()
                                + "): give a new apply another folder or index"));
            }
        }

        private void deleteData(Ownership ownership) throws InterruptedException {
            for (String group : ownership.groups) {
                step("deleting group " + group);
                brokers.deleteGroup(group);
            }
            step("deleting " + Plural.of(ownership.topics.size(), "topic"));
            brokers.deleteTopics(ownership.topics);
            for (String application : ownership.applications) {
                step("deleting the local state of " + application);
                worker.writable().broadcast(new Broadcast.DropState(application));
            }
        }

        private void step(String line) throws InterruptedException {
            context.progress(line);
            worker.catchUp();
            if (context.isLive() && !Collections.disjoint(worker.connectors(), remains.names(part -> true))) {
                throw new PipelineException(
                        request.name() + " was deployed again during its purge: repeat the purge, and then apply it");
            }
        }

        private void attempt(String subject, Runnable action) {
            try {
                action.run();
            } catch (RuntimeException e) {
                failures.add(new PurgeReport.Failure(
                        subject, worker.worker().secrets().hide(String.valueOf(e.getMessage()))));
            }
        }

        private void save(UnaryOperator<Footprint> change) {
            try (var footprints = new Footprints(worker, context.isLive())) {
                footprints.save(() -> remains.parts().stream()
                        .collect(Collectors.toMap(Remains.Part::connector, part -> change.apply(part.footprint()))));
            }
        }
    }
}
