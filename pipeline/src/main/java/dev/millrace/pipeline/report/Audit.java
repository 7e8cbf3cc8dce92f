package dev.millrace.pipeline.report;

import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.end.End;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.PlannedTopics;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.graph.Subscriber;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Applies the checks of {@link MissingTopics} and {@link Books} to the parts of a pipeline. */
public record Audit(Progress progress) {

    /** @param compacted see {@link Books} */
    public List<Finding> all(End end, Predicate<String> compacted) {
        List<Finding> findings = new ArrayList<>(missingTopics(end.topics(), List.of()));
        findings.addAll(balance(end.counted(), new Books(compacted)));
        progress.graph()
                .of(Account.Kind.SOURCE)
                .forEach(source -> unreached(source).ifPresent(findings::add));
        for (Part job : progress.graph().of(Account.Kind.JOB)) {
            Books.checkWindows(job.name(), progress.droppedAfterEnd(job.connector()))
                    .ifPresent(findings::add);
        }
        return findings;
    }

    /** A source that can't list its input makes no tasks, and so looks like one without input. */
    private Optional<Finding> unreached(Part source) {
        boolean hasTasks = progress.worker().sources().stream()
                .anyMatch(task -> task.id().connector().equals(source.connector()));
        Term part = progress.graph().words(source.connector()).part("connector " + source.name());
        Problem unread = progress.graph().worded(source.connector(), Code.UNREACHABLE.of("{}: nothing was read", part));
        return Optional.ofNullable(hasTasks ? null : progress.troubles().get(source.name()))
                .map(trouble -> new Finding(
                        source.name(),
                        Account.Kind.SOURCE,
                        true,
                        unread + ": " + trouble.cause() + "; check the address and the login"));
    }

    /** Checks a pipeline that still runs. A source that does not tell its topics may yet write any with its prefix. */
    public List<Finding> missingTopics(Set<String> existing) {
        return missingTopics(
                existing,
                progress.graph().of(Account.Kind.SOURCE).stream()
                        .filter(source -> progress.connector(source.connector()).stream()
                                .allMatch(local -> local.declaredTopics().isEmpty()))
                        .flatMap(source -> ShortForm.topicsOf(
                                source.config(), progress.graph().ends())
                                .stream())
                        .filter(topics -> !topics.isOne())
                        .toList());
    }

    private List<Finding> missingTopics(Set<String> existing, List<Topics> possible) {
        Graph graph = progress.graph();
        boolean allKnown = graph.of(Account.Kind.JOB).stream().allMatch(job -> job.topics() != null);
        var missing = new MissingTopics(existing, planned(), possible, allKnown);
        return graph.subscribers().stream()
                .flatMap(part -> missing.of(part).stream())
                .toList();
    }

    private Set<String> planned() {
        Set<String> planned = new HashSet<>(progress.graph().errors().deadLetterTopics());
        for (Part part : progress.graph().parts()) {
            JobTopics topics = part.topics();
            if (topics != null) {
                planned.addAll(topics.outputs());
            } else if (part.kind() == Account.Kind.SOURCE) {
                Optional<WorkerProgress.Connector> local = progress.connector(part.connector());
                planned.addAll(PlannedTopics.of(
                        part.config(),
                        local.map(WorkerProgress.Connector::declaredTopics).orElse(Set.of()),
                        local.map(source -> source.counts().byTopic().keySet()).orElse(Set.of())));
            }
        }
        return planned;
    }

    /** Checks the parts whose records this process has counted in full. */
    private List<Finding> balance(List<Subscriber> counted, Books books) {
        List<Finding> findings = new ArrayList<>();
        for (Part part : progress.graph().of(Account.Kind.SOURCE)) {
            progress.connector(part.connector()).ifPresent(source -> {
                Books.checkSource(part.name(), source.counts()).ifPresent(findings::add);
                if (!writesElsewhere(part.config())) {
                    books.enter(source.counts());
                }
            });
        }
        for (Subscriber part : counted) {
            String connector = progress.graph().connector(part);
            if (part.isJob()) {
                books.checkJob(part, progress.processed(connector)).ifPresent(findings::add);
            } else {
                progress.connector(connector).ifPresent(sink -> findings.addAll(books.checkSink(part, sink.counts())));
            }
        }
        return findings;
    }

    private static boolean writesElsewhere(Map<String, String> source) {
        return source.containsKey(ConnectorDefinition.PRODUCER_OVERRIDE + "bootstrap.servers");
    }
}
