package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.pipeline.graph.JobTopics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Takes a run through its {@link Stage}s. Not thread-safe. */
final class Stages {

    private final Map<String, RunningJob> jobs;
    private final Consumer<String> startSource;
    private final Consumer<RunningJob> startJob;
    private final Deque<Stage> pending = new ArrayDeque<>();
    private final List<Future<?>> endings = new ArrayList<>();

    /**
     * Plans the stages. A run that does not know the end of its sources has only one.
     *
     * @param untilDone whether the run ends by itself
     */
    Stages(
            PipelinePart part,
            Map<String, RunningJob> jobs,
            boolean untilDone,
            Consumer<String> startSource,
            Consumer<RunningJob> startJob) {
        this.jobs = jobs;
        this.startSource = startSource;
        this.startJob = startJob;
        if (!untilDone || !part.holdsAllSources()) {
            return;
        }
        Map<String, Set<String>> sources = new HashMap<>();
        part.connectors().forEach((name, config) -> {
            if (!PipelinePart.isSink(config)) {
                sources.put(name, PlannedTopics.of(config, Set.of(), Set.of()));
            }
        });
        Map<String, JobTopics> topics = new HashMap<>();
        Set<String> holding = new HashSet<>();
        jobs.forEach((name, job) -> {
            topics.put(name, job.topics());
            // If the pipeline is not finite, its input goes on in the next run.
            if (part.whole().finite()) {
                job.expectEndOfInput();
                if (job.holdsResults()) {
                    holding.add(name);
                }
            }
        });
        pending.addAll(Stage.plan(sources, topics, holding));
    }

    /** Returns the sources that have yet to start. */
    Set<String> waitingSources() {
        Set<String> sources = new HashSet<>();
        pending.forEach(stage -> sources.addAll(stage.sources()));
        return sources;
    }

    boolean jobWaits(String job) {
        return pending.stream().anyMatch(stage -> stage.starts().contains(job));
    }

    /** Returns whether a job that has all its topics may still send results. Asks the brokers. */
    boolean mayHaveWorkLeft(Set<String> existing) {
        return jobs.values().stream()
                .anyMatch(job -> existing.containsAll(job.topics().inputs()) && job.mayHaveWorkLeft());
    }

    boolean isComplete() {
        return pending.isEmpty() && endings.isEmpty();
    }

    /**
     * Begins the next stage, once the jobs of the last one have sent their results. Call it when all input so far is processed.
     *
     * @param existing the topics of the cluster; a job that lacks one has not started to process
     */
    void advance(Set<String> existing) {
        if (!endings.isEmpty()) {
            endings.removeIf(Future::isDone); // The caller looks again, since the results are input too.
            return;
        }
        Stage stage = pending.remove();
        stage.sources().forEach(startSource);
        stage.starts().forEach(name -> startJob.accept(requireNonNull(jobs.get(name))));
        for (String name : stage.ends()) {
            RunningJob job = requireNonNull(jobs.get(name));
            if (existing.containsAll(job.topics().inputs())) {
                endings.add(job.endInput());
            }
        }
    }
}
