package dev.millrace.cli.run;

import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Pipeline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Applies the checks of {@link MissingTopics} and {@link Books} to the parts of a pipeline.
 *
 * @param subscribers all sinks and jobs, wherever they run
 */
record Audit(List<Subscriber> subscribers, Progress progress) {

    /** @param compacted see {@link Books} */
    List<Finding> all(EndOfInput.End end, Predicate<String> compacted) {
        List<Finding> findings = new ArrayList<>(missingTopics(end.topics()));
        findings.addAll(balance(end.counted(), new Books(compacted)));
        return findings;
    }

    List<Finding> missingTopics(Set<String> existing) {
        boolean allKnown = progress.jobs().size() == progress.pipeline().jobs().size();
        var missing = new MissingTopics(existing, planned(), allKnown);
        return subscribers.stream().flatMap(part -> missing.of(part).stream()).toList();
    }

    private Set<String> planned() {
        Pipeline pipeline = progress.pipeline();
        Set<String> planned = new HashSet<>(pipeline.errors().deadLetterTopics());
        pipeline.connectors().forEach((name, config) -> {
            if (!PipelinePart.isSink(config)) {
                Optional<WorkerProgress.Connector> local = progress.connector(name);
                planned.addAll(PlannedTopics.of(
                        config,
                        local.map(WorkerProgress.Connector::declaredTopics).orElse(Set.of()),
                        local.map(source -> source.counts().byTopic().keySet()).orElse(Set.of())));
            }
        });
        progress.jobs().forEach(job -> planned.addAll(job.topics().outputs()));
        return planned;
    }

    /** Checks the parts whose records this process has counted in full. */
    private List<Finding> balance(List<Subscriber> counted, Books books) {
        List<Finding> findings = new ArrayList<>();
        progress.pipeline().connectors().forEach((name, config) -> progress.connector(name)
                .filter(connector -> !PipelinePart.isSink(config))
                .ifPresent(source -> {
                    Books.checkSource(name, source.counts()).ifPresent(findings::add);
                    if (!writesElsewhere(config)) {
                        books.enter(source.counts());
                    }
                }));
        for (Subscriber part : counted) {
            if (part.isJob()) {
                progress.job(part.name())
                        .flatMap(job -> books.checkJob(part, job.consumed()))
                        .ifPresent(findings::add);
            } else {
                progress.connector(part.name())
                        .ifPresent(sink -> findings.addAll(books.checkSink(part, sink.counts())));
            }
        }
        return findings;
    }

    private static boolean writesElsewhere(Map<String, String> source) {
        return source.containsKey(ConnectorDefinition.PRODUCER_OVERRIDE + "bootstrap.servers");
    }
}
