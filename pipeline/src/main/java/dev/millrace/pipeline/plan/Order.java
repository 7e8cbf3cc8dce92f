package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.PlannedTopics;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides which parts wait for which, so that results don't depend on the speed of the sources. Tables are complete before their streams are
 * read, a slow input is not late for a window that it shares with a fast one, and a job's input ends only after the jobs upstream have sent
 * all results. The workers keep this order, by settings of the connectors.
 */
final class Order {

    private final Input input;
    private final Ends ends;
    private final Map<String, Part> sources = new TreeMap<>();
    private final Map<String, JobTopics> jobs = new TreeMap<>();

    /** The parts that each part awaits, for any reason. Has no cycle. */
    private final Map<String, Set<String>> awaited = new HashMap<>();

    private final Map<String, Map<String, String>> settings = new HashMap<>();

    private Order(List<Part> parts, Input input, Ends ends) {
        this.input = input;
        this.ends = ends;
        for (Part part : parts) {
            JobTopics topics = part.topics();
            if (topics != null) {
                jobs.put(part.connector(), topics);
            } else if (part.kind() == Account.Kind.SOURCE) {
                sources.put(part.connector(), part);
            }
            awaited.put(part.connector(), new HashSet<>(StartAfter.of(part.config())));
        }
    }

    /**
     * Returns further settings, by connector.
     *
     * @param delaying the jobs whose offsets don't show all their work: they hold results back, or pass a table to an added operator
     */
    static Map<String, Map<String, String>> of(List<Part> parts, Set<String> delaying, Input input, Ends ends) {
        var order = new Order(parts, input, ends);
        order.startTablesFirst();
        order.followInputs(delaying);
        return order.settings;
    }

    private void startTablesFirst() {
        Set<String> tableSources = tableSources();
        sources.forEach((name, source) -> {
            if (!tableSources.contains(name) && !source.config().containsKey(StartAfter.SETTING)) {
                startAfter(name, tableSources);
            }
        });
        jobs.forEach((name, job) -> {
            boolean hasTableOfOtherJob =
                    writersOf(job.tables()::contains).stream().anyMatch(writer -> !writer.equals(name));
            startAfter(name, hasTableOfOtherJob || job.mergedByTime() ? upstreamOf(name) : tableSources);
        });
    }

    /** Returns the sources whose records may reach a table that a job looks up. */
    private Set<String> tableSources() {
        Set<String> tables = new HashSet<>();
        jobs.values().forEach(job -> tables.addAll(job.tables()));
        List<JobTopics> writers =
                writersOf(tables::contains).stream().map(jobs::get).toList();
        Set<String> upstream = new HashSet<>(tables);
        writers.forEach(job -> upstream.addAll(job.inputs()));
        Set<String> found = new TreeSet<>();
        sources.forEach((name, source) -> {
            Set<String> topics = PlannedTopics.of(source.config(), Set.of(), Set.of());
            List<Topics> families = ShortForm.topicsOf(source.config(), ends);
            if ((topics.isEmpty() && families.isEmpty() && !tables.isEmpty())
                    || topics.stream()
                            .anyMatch(topic ->
                                    tables.contains(topic) || writers.stream().anyMatch(job -> job.reads(topic)))
                    || families.stream().anyMatch(family -> upstream.stream().anyMatch(family::includes))) {
                found.add(name);
            }
        });
        return found;
    }

    /** Has a job tell when it has caught up, if another part awaits that or its offsets don't show it. */
    private void followInputs(Set<String> delaying) {
        if (input == Input.CONTINUOUS) {
            return;
        }
        Set<String> followed = new TreeSet<>();
        jobs.forEach((name, job) -> {
            if (delaying.contains(name) || awaited.values().stream().anyMatch(others -> others.contains(name))) {
                followed.add(name);
                followed.addAll(writersOf(job::reads));
            }
            if (input == Input.FINITE) {
                set(name, JobConfig.INPUT_FINITE, "true");
            }
        });
        followed.forEach(name ->
                set(name, AbstractJobConnector.INPUT_FROM, String.join(",", await(name, upstreamOf(name)))));
    }

    private Set<String> upstreamOf(String job) {
        Set<String> upstream = new TreeSet<>(sources.keySet());
        upstream.addAll(writersOf(requireNonNull(jobs.get(job))::reads));
        return upstream;
    }

    /** Returns the jobs whose records can reach one of the topics. */
    private Set<String> writersOf(Predicate<String> topics) {
        Map<String, JobTopics> writers = new TreeMap<>();
        for (int round = 0; round < jobs.size(); round++) {
            jobs.forEach((name, job) -> {
                if (job.outputs().stream()
                        .anyMatch(topic ->
                                topics.test(topic) || writers.values().stream().anyMatch(next -> next.reads(topic)))) {
                    writers.put(name, job);
                }
            });
        }
        return writers.keySet();
    }

    private void startAfter(String name, Set<String> others) {
        List<String> first = await(name, others);
        if (!first.isEmpty()) {
            set(name, StartAfter.SETTING, String.join(",", first));
        }
    }

    /** Notes and returns those of the others that the part can await. */
    private List<String> await(String name, Set<String> others) {
        var waits = new Waits(part -> awaited.getOrDefault(part, Set.of()));
        List<String> possible = others.stream()
                .filter(other -> catchesUp(other) && !waits.leadsTo(other, name))
                .toList();
        requireNonNull(awaited.get(name)).addAll(possible);
        return possible;
    }

    private boolean catchesUp(String name) {
        Part source = sources.get(name);
        return input != Input.CONTINUOUS
                || (source != null
                        && ends.describing(source.config())
                                .traits(source.config())
                                .contains(Trait.STORED));
    }

    private void set(String connector, String setting, String value) {
        settings.computeIfAbsent(connector, first -> new TreeMap<>()).put(setting, value);
    }
}
