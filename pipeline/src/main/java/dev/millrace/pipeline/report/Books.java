package dev.millrace.pipeline.report;

import dev.millrace.connect.worker.answer.WorkerProgress.Counts;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides whether the records of a finished run add up: each record that a source has read is written, filtered or set
 * aside, and each sink and job has read all records that the sources have written to its topics.
 *
 * <p>Only the records of this run count, and never offsets, so transaction markers and aborted transactions play no part. A
 * sink may read more than was written: the rest of a killed run, or the records of other producers.
 */
final class Books {

    private final SortedMap<String, Long> writtenByTopic = new TreeMap<>();
    private final Predicate<String> compacted;

    /** @param compacted whether a topic may replace a record with a later one; asked only when records are missing */
    Books(Predicate<String> compacted) {
        this.compacted = compacted;
    }

    /** Enters the records of a source that writes to the run's cluster. Call it before sinks and jobs are checked. */
    void enter(Counts source) {
        source.byTopic().forEach((topic, records) -> writtenByTopic.merge(topic, records, Long::sum));
    }

    static Optional<Finding> checkSource(String name, Counts source) {
        if (source.underWay() == 0) {
            return Optional.empty();
        }
        String text = String.format(
                Locale.ROOT,
                "source %s has read %s, but written, filtered and set aside %,d: see the log",
                name,
                Plural.of(source.read(), "record"),
                source.read() - source.underWay());
        return Optional.of(new Finding(name, Account.Kind.SOURCE, true, text));
    }

    /** Checks a sink whose tasks all run in this process. */
    List<Finding> checkSink(Subscriber sink, Counts counts) {
        List<Finding> findings = new ArrayList<>();
        writtenByTopic.forEach((topic, written) -> {
            long read = counts.byTopic().getOrDefault(topic, 0L);
            if (!sink.reads(topic) || read >= written) {
                return;
            }
            String text = shortfall(read, written, "topic " + topic);
            if (read + counts.passedOver().getOrDefault(topic, 0L) >= written) {
                findings.add(Finding.warning(
                        sink,
                        text + ", since its target has the others from an earlier run: if the input or the target has"
                                + " changed, clear the target and the offsets that the sink stores there"));
            } else if (!compacted.test(topic)) {
                findings.add(lost(sink, text));
            }
        });
        return findings;
    }

    /**
     * Checks a job whose instances all run in this process.
     *
     * @param consumed the records of all its input topics
     */
    Optional<Finding> checkJob(Subscriber job, long consumed) {
        Map<String, Long> inputs = new TreeMap<>(writtenByTopic);
        inputs.keySet().removeIf(topic -> !job.reads(topic));
        if (consumed < sum(inputs)) {
            inputs.keySet().removeIf(compacted);
        }
        return consumed >= sum(inputs)
                ? Optional.empty()
                : Optional.of(lost(job, shortfall(consumed, sum(inputs), String.join(", ", inputs.keySet()))));
    }

    /** A job's grace period says which records it may drop. These were within it, and one run over all input would count them. */
    static Optional<Finding> checkWindows(String job, long droppedAfterEnd) {
        if (droppedAfterEnd == 0) {
            return Optional.empty();
        }
        String text = "the results of job " + job + " lack " + Plural.of(droppedAfterEnd, "record")
                + ", since an earlier run has closed their windows: run again with --fresh";
        return Optional.of(new Finding(job, Account.Kind.JOB, true, text));
    }

    private static long sum(Map<String, Long> records) {
        return records.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String shortfall(long read, long written, String topics) {
        return String.format(
                Locale.ROOT,
                "has read %,d of the %s that this run wrote to %s",
                read,
                Plural.of(written, "record"),
                topics);
    }

    private static Finding lost(Subscriber part, String shortfall) {
        return Finding.error(
                part,
                shortfall + "; the others have expired or were skipped: set the topic's retention.ms and"
                        + " retention.bytes to -1, and auto.offset.reset to earliest");
    }
}
