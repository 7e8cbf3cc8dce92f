package dev.millrace.cli.run;

import dev.millrace.pipeline.graph.JobTopics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A step of a finite run. It begins when the earlier ones have processed all their input. So tables are complete before their streams are read,
 * a slow input is not late for a window that it shares with a fast one, and a job's input ends only after the jobs upstream have sent all results.
 *
 * @param sources the source connectors to start; the first stage starts all that no later one names
 * @param starts the jobs to start
 * @param ends the jobs whose input has ended
 */
record Stage(Set<String> sources, Set<String> starts, Set<String> ends) {

    /**
     * Returns the stages after the first.
     *
     * @param sources the topics that each source is known to write
     * @param holding the jobs that hold results back until their input ends
     */
    static List<Stage> plan(Map<String, Set<String>> sources, Map<String, JobTopics> jobs, Set<String> holding) {
        Set<String> tables = new HashSet<>();
        jobs.values().forEach(job -> tables.addAll(job.tables()));
        writersOf(tables, jobs).forEach((name, job) -> tables.addAll(job.inputs()));

        List<Stage> stages = new ArrayList<>();
        Set<String> starts = new TreeSet<>();
        if (!tables.isEmpty()) {
            Set<String> streams = new TreeSet<>();
            sources.forEach((name, topics) -> {
                if (!topics.isEmpty() && Collections.disjoint(topics, tables)) {
                    streams.add(name);
                }
            });
            stages.add(new Stage(streams, starts, Set.of()));
        }
        for (Map.Entry<String, JobTopics> job : upstreamFirst(jobs)) {
            boolean hasTableOfOtherJob = writersOf(job.getValue().tables(), jobs).keySet().stream()
                    .anyMatch(writer -> !writer.equals(job.getKey()));
            if (hasTableOfOtherJob || job.getValue().mergedByTime()) {
                starts = new TreeSet<>();
                stages.add(new Stage(Set.of(), starts, Set.of()));
            }
            starts.add(job.getKey());
            if (holding.contains(job.getKey())) {
                stages.add(new Stage(Set.of(), Set.of(), Set.of(job.getKey())));
            }
        }
        return stages;
    }

    private static List<Map.Entry<String, JobTopics>> upstreamFirst(Map<String, JobTopics> jobs) {
        return jobs.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        job -> writersOf(job.getValue().inputs(), jobs).size()))
                .toList();
    }

    /** Returns the jobs whose records can reach one of the topics. */
    private static Map<String, JobTopics> writersOf(Set<String> topics, Map<String, JobTopics> jobs) {
        Set<String> reaching = new HashSet<>(topics);
        Map<String, JobTopics> writers = new HashMap<>();
        for (int round = 0; round < jobs.size(); round++) {
            jobs.forEach((name, job) -> {
                if (!Collections.disjoint(job.outputs(), reaching)) {
                    writers.put(name, job);
                    reaching.addAll(job.inputs());
                }
            });
        }
        return writers;
    }
}
