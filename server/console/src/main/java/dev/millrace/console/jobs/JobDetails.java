package dev.millrace.console.jobs;

import dev.millrace.pipeline.job.JobTask;
import dev.millrace.pipeline.job.JobTopology;
import dev.millrace.pipeline.job.JobView;
import dev.millrace.streams.process.DroppedRecords;
import dev.millrace.streams.state.StoreReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The topology, stores and dropped records of a job.
 *
 * @param otherWorkers those with further instances, whose dropped records are missing here
 * @param operators null if no instance has started on this worker
 */
public record JobDetails(
        String applicationId,
        List<String> otherWorkers,
        @Nullable List<JobTopology.Operator> operators,
        List<Store> stores,
        List<DroppedRecords.Tally> dropped) {

    /** @param kind null unless a task on this worker can read it by key */
    public record Store(String name, StoreReader.@Nullable Kind kind) {}

    public static JobDetails of(LocalJob job) {
        List<JobView> views = job.local().values().stream().map(JobTask::view).toList();
        Map<String, StoreReader.Kind> kinds = new HashMap<>();
        var dropped = new DroppedRecords();
        for (JobView view : views) {
            kinds.putAll(view.readableStores());
            view.dropped().forEach(dropped::add);
        }
        JobTopology topology = views.isEmpty() ? null : views.get(0).topology();
        return new JobDetails(
                job.config().applicationId(),
                job.otherWorkers(),
                topology == null ? null : topology.operators(),
                topology == null
                        ? List.of()
                        : topology.storeNames().stream()
                                .map(name -> new Store(name, kinds.get(name)))
                                .toList(),
                dropped.tallies());
    }
}
