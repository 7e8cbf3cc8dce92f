package dev.millrace.console.jobs;

import dev.millrace.console.peers.Peers;
import dev.millrace.pipeline.job.JobTopology;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.state.StoreReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The topology, stores and dropped records of a job, on all workers.
 *
 * @param missing a line for each worker whose instances are left out
 * @param operators null if no instance has answered
 */
public record JobDetails(
        String applicationId,
        List<String> missing,
        @Nullable List<JobTopology.Operator> operators,
        List<Store> stores,
        List<DroppedRecords.Tally> dropped) {

    static final Duration WAIT = Duration.ofMillis(900);

    /** @param kind null unless a running task can read it by key */
    public record Store(String name, StoreReader.@Nullable Kind kind) {}

    public static JobDetails of(LocalJob job, Peers peers) {
        Peers.Answers<DetailsQuestion.Answer> answers =
                peers.ask(job.workers(), new DetailsQuestion(job.config().connector()), WAIT);
        Map<String, StoreReader.Kind> kinds = new HashMap<>();
        var dropped = new DroppedRecords();
        JobTopology topology = null;
        for (DetailsQuestion.Answer answer : answers.values()) {
            kinds.putAll(answer.readableStores());
            answer.dropped().forEach(dropped::add);
            topology = topology == null ? answer.topology() : topology;
        }
        return new JobDetails(
                job.config().applicationId(),
                answers.missing(),
                topology == null ? null : topology.operators(),
                topology == null
                        ? List.of()
                        : topology.storeNames().stream()
                                .map(name -> new Store(name, kinds.get(name)))
                                .toList(),
                dropped.tallies());
    }

    /** Returns the details without the keys and values of the dropped records. */
    public JobDetails withoutRecords() {
        return new JobDetails(
                applicationId,
                missing,
                operators,
                stores,
                dropped.stream().map(JobDetails::withoutRecords).toList());
    }

    private static DroppedRecords.Tally withoutRecords(DroppedRecords.Tally tally) {
        return new DroppedRecords.Tally(
                tally.operator(),
                tally.reason(),
                tally.count(),
                tally.samples().stream()
                        .map(sample -> new DroppedRecords.Sample(null, null, sample.timestampMs(), sample.position()))
                        .toList());
    }
}
