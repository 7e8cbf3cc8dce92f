package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.verify.DoubtCheck;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A sink's stored problems with the code {@link Code#UNVERIFIED}. Evidence ends each of them, or replaces it by a due repair. One without a
 * table is about the rows of an earlier run.
 */
public record Doubts(ConnectWorker worker, String connector, List<Problem> open) {

    static Doubts of(ConnectWorker worker, String connector) {
        return new Doubts(
                worker,
                connector,
                DueRepairs.of(worker.worker().storage().activities(), connector).stream()
                        .filter(problem -> problem.code() == Code.UNVERIFIED)
                        .toList());
    }

    /** Stores a doubt for the table of each topic, in place of some of the part's problems. */
    public static void raise(
            ConnectWorker worker, String connector, Predicate<Problem> hasEnded, Collection<String> topics) {
        List<Problem> doubts = topics.stream()
                .map(topic -> Code.UNVERIFIED.of("{} is written again, and may keep outdated rows", Term.table(topic)))
                .toList();
        store(worker, connector, hasEnded, doubts);
    }

    static void store(ConnectWorker worker, String connector, Predicate<Problem> hasEnded, List<Problem> found) {
        Futures.get(
                new DueRepairs(worker.writable()).update(connector, hasEnded, found),
                "store the due repairs of " + connector);
    }

    /**
     * Verifies the tables in doubt, if the sink has caught up.
     *
     * @param checksFormerRows false if a sweep has seen to the rows of an earlier run, or if the user wants to keep them
     */
    void settle(OperationContext context, boolean checksFormerRows) throws InterruptedException {
        Set<String> topics = new HashSet<>();
        for (Problem doubt : open) {
            if (doubt.subject() != null) {
                topics.add(doubt.subject().name());
            } else if (checksFormerRows) {
                DeployedPipeline pipeline = DeployedPipeline.of(worker, connector);
                topics.addAll(topicsWithAllRows(pipeline, pipeline.part(connector)));
            }
        }
        if (!open.isEmpty() && (topics.isEmpty() || new SinkProgress(context, connector).awaitWritten())) {
            List<Problem> due = topics.isEmpty() ? List.of() : DoubtCheck.run(context, connector, topics);
            store(worker, connector, open::contains, due);
        }
    }

    /** Returns the inputs from mirrors and queries. The target of any other input rightly keeps the rows that have left its source. */
    static List<String> topicsWithAllRows(DeployedPipeline pipeline, DeployedPart sink) {
        List<DeployedPart> writers = pipeline.all().stream()
                .filter(part -> JobConfig.isQuery(part.config()) || Mirror.isEnabled(part.config()))
                .toList();
        return sink.wiring().inputs().stream()
                .filter(topic -> writers.stream().anyMatch(part -> part.writes(topic)))
                .toList();
    }
}
