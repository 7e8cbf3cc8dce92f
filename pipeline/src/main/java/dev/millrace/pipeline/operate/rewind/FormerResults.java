package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plugin.PluginType;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.FormerConnector;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.operate.Suspension;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.Trait;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Retires the rows of jobs and mirrors in databases and indexes, before a run deletes the topics that tell them. The rows stay where the
 * next run does not write the same topic to the same table.
 */
public final class FormerResults {

    private final Map<String, Map<String, String>> sinks = new TreeMap<>();
    private final List<Map<String, String>> mirrors;
    private final Set<String> ofJobs = new TreeSet<>();

    /**
     * @param configs those of the parts that run next
     * @param folder is deleted, with any database in it
     */
    public FormerResults(Plan plan, Map<String, Map<String, String>> configs, Path folder) {
        this.mirrors = configs.values().stream().filter(Mirror::isEnabled).toList();
        plan.jobs().values().stream()
                .filter(job -> configs.containsKey(job.config().connector()))
                .forEach(job -> ofJobs.addAll(job.inspection().topics().outputs()));
        configs.forEach((name, config) -> {
            String url = Part.isSink(config) ? address(plan.ends().sink(config), config) : "";
            if (!url.isEmpty() && !url.contains(folder.toAbsolutePath().normalize() + "/")) {
                sinks.put(name, config);
            }
        });
    }

    public boolean mayExist() {
        return !sinks.isEmpty() && !(mirrors.isEmpty() && ofJobs.isEmpty());
    }

    /** Takes the held worker of the last run, and returns warnings. */
    public Set<String> remove(ConnectWorker worker, OldRows.Progress progress) throws InterruptedException {
        Set<String> warnings = new LinkedHashSet<>();
        Set<String> written = new TreeSet<>(ofJobs);
        for (String name : worker.connectors()) {
            if (!ofJobs.isEmpty() && losesInput(worker, worker.config(name))) {
                written.clear();
                warnings.add(name + " may not get its input again, so the jobs' former rows stay in the targets");
            }
        }
        mirrors.forEach(mirror -> worker.tableCheck().describe(mirror).forEach(table -> written.add(table.topic())));
        Set<String> filled = worker.worker().cluster().withRecords(written::contains);
        for (String name : worker.connectors()) {
            Map<String, String> former = worker.config(name);
            Map<String, String> next = sinks.get(name);
            if (next == null || !url(worker, former).equals(url(worker, next))) {
                continue;
            }
            try (OldRows planned = OldRows.open(worker, name, next, warnings);
                    OldRows rows = OldRows.open(worker, name, former, warnings)) {
                if (rows != null && planned != null) {
                    List<String> topics = filled.stream()
                            .filter(Subscriber.ofSink(name, former)::reads)
                            .filter(Subscriber.ofSink(name, next)::reads)
                            .filter(topic -> rows.place(topic).equals(planned.place(topic)))
                            .toList();
                    topics.forEach(topic -> rows.check(topic, null));
                    // Without --fresh, a run after a kill must not go on with half of the rows.
                    if (worker.targetState(name) != TargetState.STOPPED) {
                        new Suspension(worker, "run --fresh").stop(List.of(name));
                    }
                    rows.remove(topics, progress);
                    FormerConnector.resetTarget(worker, former, topics);
                }
            } catch (PipelineException | KafkaException e) {
                warnings.add("the target of " + name + " may keep rows of the last run: "
                        + worker.worker().secrets().hide(String.valueOf(e.getMessage())));
            }
        }
        return warnings;
    }

    /** Generated records are no loss. */
    private static boolean losesInput(ConnectWorker worker, Map<String, String> part) {
        var plugin = worker.worker().plugins().connector(part);
        return plugin.type() == PluginType.SOURCE
                && !worker.worker().plugins().has(part, Trait.GENERATED)
                && SourceReset.obstacle(worker, part) != null;
    }

    private static String url(ConnectWorker worker, Map<String, String> config) {
        return address(
                worker.worker().plugins().end(config), worker.worker().secrets().resolve(config));
    }

    /** Returns the URL or path of a sink's tables; empty for files, which the next run replaces. */
    private static String address(ConnectorEnd end, Map<String, String> config) {
        Stream<String> paths = end.hasTables() ? end.settingsOf("path") : Stream.empty();
        return Stream.concat(Stream.of(end.urlSetting()), paths)
                .map(setting -> config.getOrDefault(setting, ""))
                .collect(Collectors.joining());
    }
}
