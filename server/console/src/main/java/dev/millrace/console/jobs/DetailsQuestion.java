package dev.millrace.console.jobs;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.peers.Question;
import dev.millrace.pipeline.job.JobTask;
import dev.millrace.pipeline.job.JobTopology;
import dev.millrace.pipeline.job.JobView;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.state.StoreReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Asks for the topology, stores and dropped records of a job's instances on one worker. */
public record DetailsQuestion(String job) implements Question<DetailsQuestion.Answer> {

    /** @param topology null if no instance has started there */
    public record Answer(
            @Nullable JobTopology topology,
            Map<String, StoreReader.Kind> readableStores,
            List<DroppedRecords.Tally> dropped) {}

    @Override
    public Class<Answer> answerType() {
        return Answer.class;
    }

    @Override
    public Answer answer(ConsoleContext here) {
        List<JobView> views = LocalJob.find(here.worker(), job).local().values().stream()
                .map(JobTask::view)
                .toList();
        Map<String, StoreReader.Kind> kinds = new HashMap<>();
        views.forEach(view -> kinds.putAll(view.readableStores()));
        return new Answer(
                views.isEmpty() ? null : views.get(0).topology(),
                kinds,
                views.stream().flatMap(view -> view.dropped().stream()).toList());
    }
}
