package dev.millrace.cli.run;

import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.server.UserError;
import dev.millrace.streams.errors.StreamsException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** A snapshot of the connectors and jobs in this process. */
record Progress(Pipeline pipeline, WorkerProgress worker, List<JobProgress> jobs) {

    /** The CSV and social sources return malformed input as ordinary records for this topic. */
    private static final Pattern MALFORMED_TOPIC = Pattern.compile("malformed\\.\\w+\\.topic");

    /**
     * Checks for failures.
     *
     * @throws UserError when a connector or job has failed
     */
    void requireNoFailure() {
        for (var connector : worker.connectors()) {
            requireNoFailure("connector " + connector.name(), connector.state(), connector.error());
        }
        for (var task : worker.sources()) {
            requireNoFailure("task " + task.id(), task.state(), task.error());
        }
        for (var task : worker.sinks()) {
            requireNoFailure("task " + task.id(), task.state(), task.error());
        }
        for (JobProgress job : jobs) {
            Throwable failure = job.failure();
            if (failure != null) {
                boolean explainsItself = failure instanceof StreamsException || failure instanceof KafkaException;
                throw new UserError(
                        "job " + job.account().name() + " failed: " + (explainsItself ? failure.getMessage() : failure),
                        failure);
            }
        }
    }

    private static void requireNoFailure(String part, RunState state, @Nullable String error) {
        if (state == RunState.FAILED) {
            throw new UserError(part + " failed: " + error);
        }
    }

    /** Returns whether this many connectors have started, and the sources among them have no more records. */
    boolean inputHasEnded(int connectors) {
        return worker.connectors().size() == connectors
                && worker.connectors().stream().allMatch(WorkerProgress.Connector::settled)
                && worker.sourcesAreIdle();
    }

    /** Returns whether a job or sink seems to work on records. Its counts may stand still meanwhile. */
    boolean isBusy() {
        return jobs.stream().anyMatch(JobProgress::busy)
                || worker.sinks().stream()
                        .anyMatch(task -> task.consumed() > task.put() + task.skipped() + task.failed());
    }

    Optional<WorkerProgress.Connector> connector(String name) {
        return worker.connectors().stream()
                .filter(connector -> connector.name().equals(name))
                .findFirst();
    }

    Optional<JobProgress> job(String name) {
        return jobs.stream().filter(job -> job.account().name().equals(name)).findFirst();
    }

    /** Returns the members that this process has in the group of a sink or job. */
    long members(Subscriber part) {
        return part.isJob()
                ? job(part.name()).map(JobProgress::threads).orElse(0)
                : worker.sinks().stream()
                        .filter(task -> task.id().connector().equals(part.name()))
                        .count();
    }

    /** Returns the accounts of the sources, jobs and sinks, in that order. */
    List<Account> accounts() {
        return Stream.concat(
                        worker.connectors().stream().map(this::account),
                        jobs.stream().map(JobProgress::account))
                .sorted(Comparator.comparing(Account::kind).thenComparing(Account::name))
                .toList();
    }

    private Account account(WorkerProgress.Connector connector) {
        WorkerProgress.Counts counts = connector.counts();
        boolean source = connector.type() == ConnectorType.SOURCE;
        long letters = source ? letters(connector) : 0;
        return new Account(
                connector.name(),
                source ? Account.Kind.SOURCE : Account.Kind.SINK,
                counts.read(),
                counts.written() - letters,
                counts.filtered(),
                counts.setAside() + letters,
                connector.warnings());
    }

    /** Returns the dead letters that a source has written by itself. */
    private long letters(WorkerProgress.Connector source) {
        Set<String> topics = new HashSet<>(pipeline.errors().deadLetterTopics());
        pipeline.connectors().getOrDefault(source.name(), Map.of()).forEach((setting, topic) -> {
            if (MALFORMED_TOPIC.matcher(setting).matches()) {
                topics.add(topic.strip());
            }
        });
        return topics.stream()
                .mapToLong(topic -> source.counts().byTopic().getOrDefault(topic, 0L))
                .sum();
    }

    /** Returns the connectors that have given up records, each with the last error that is still known. */
    Map<String, String> failedRecords() {
        Map<String, String> errors = new TreeMap<>();
        worker.connectors().stream()
                .filter(connector -> connector.counts().setAside() > 0)
                .forEach(connector -> errors.put(connector.name(), "see the log"));
        worker.sources().stream()
                .filter(task -> task.failed() > 0)
                .forEach(task -> errors.put(task.id().connector(), String.valueOf(task.error())));
        worker.sinks().stream()
                .filter(task -> task.failed() > 0)
                .forEach(task -> errors.put(task.id().connector(), String.valueOf(task.error())));
        return errors;
    }

    /** Returns the progress in one line. */
    String line(double seconds) {
        var line = new StringBuilder();
        for (Account part : accounts()) {
            line.append(String.format(Locale.ROOT, "%s %,d %s · ", part.name(), part.progress(), part.verb()));
        }
        return line.append(String.format(Locale.ROOT, "%.1f s", seconds)).toString();
    }
}
