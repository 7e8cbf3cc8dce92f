package dev.millrace.pipeline.job;

import dev.millrace.connect.job.JobPulse;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.JobFigures.Phase;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StandbyMetrics;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsMetrics;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.streams.process.count.InputGaps;
import dev.millrace.streams.runtime.Engine;
import dev.millrace.streams.runtime.StreamThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the figures of a job's instance from its application. Any thread. */
final class JobMeter {
    private final StreamsApplication application;
    private final boolean namesCauses;
    private final boolean isQuery;
    private volatile boolean hasJoined;

    JobMeter(BuiltJob job, boolean isQuery) {
        this.isQuery = isQuery;
        this.application = job.application();
        this.namesCauses = job.namesCauses();
    }

    JobFigures read() {
        StreamsMetrics metrics = application.metrics();
        List<StreamThread> threads = application.threads();
        Set<String> missing = application.missingInputTopics();
        Phase phase = phase(metrics, missing);
        Optional<Engine> engine = application.engine();
        long afterEnd = engine.map(Engine::droppedAfterEnd).orElse(0L);
        return new JobFigures(
                phase,
                List.copyOf(missing),
                engine.map(Engine::inputRecords).orElse(0L),
                engine.map(Engine::outputRecords).orElse(0L),
                metrics.processed(),
                new JobFigures.Dropped(
                        metrics.droppedLate(), metrics.droppedUnmatched(), metrics.droppedInvalid(), afterEnd),
                metrics.failed(),
                namesCauses ? null : engine.map(JobMeter::dropped).orElse(0L),
                phase == Phase.PROCESSING ? lag(threads) : null,
                threads.size(),
                !threads.stream().allMatch(StreamThread::waitsForRecords),
                Stream.concat(
                                engine.stream().flatMap(started -> problemsOf(started.inputGaps())),
                                warnings(metrics, afterEnd).stream().map(line -> Problem.of(Code.OTHER, line)))
                        .toList(),
                engine.filter(Engine::hasStandbys).isPresent() ? standbys() : null);
    }

    private JobFigures.Standbys standbys() {
        StandbyMetrics own = application.standbyMetrics();
        return new JobFigures.Standbys(
                own.tasks(), own.warmingUp(), own.lag() < 0 ? null : own.lag(), own.unprotected());
    }

    private static Stream<Problem> problemsOf(InputGaps gaps) {
        Stream<Problem> losses = gaps.lost().entrySet().stream()
                .map(loss -> Code.LOST_RECORDS.of(
                        "Lost up to {} records of {}, which were deleted or skipped before this job read them: remove the topic's"
                                + " own retention, and reload their source",
                        String.format(Locale.ROOT, "%,d", loss.getValue()),
                        Term.table(loss.getKey())));
        Stream<Problem> beginnings = gaps.lostBeginnings().entrySet().stream()
                .map(loss -> Code.LOST_BEGINNING.of(
                        "The input has lost its beginning: up to {} records of {} were deleted before this job began; reload their source",
                        String.format(Locale.ROOT, "%,d", loss.getValue()),
                        Term.table(loss.getKey())));
        Stream<Problem> repeats = gaps.hasStateWithoutOffsets()
                ? Stream.of(Code.NEEDS_REPAIR.of(
                        "The job has kept its state, but its offsets were reset or have expired, so it may count records twice:"
                                + " recompute it or, outside a pipeline, give it another application.id"))
                : Stream.empty();
        return Stream.of(losses, beginnings, repeats).flatMap(some -> some);
    }

    JobPulse pulse() {
        List<StreamThread> threads = application.threads();
        boolean processes = application.state() == ApplicationState.RUNNING && !threads.isEmpty();
        return new JobPulse(
                application.engine().flatMap(Engine::retriedError).orElse(null),
                application.metrics().commits(),
                processes
                        ? Objects.equals(lag(threads), 0L)
                        : !application.missingInputTopics().isEmpty(),
                processes
                        ? threads.stream()
                                .mapToLong(StreamThread::polledAtMs)
                                .min()
                                .orElse(-1)
                        : -1,
                threads.stream()
                        .mapToLong(StreamThread::responses)
                        .reduce(Long::sum)
                        .orElse(-1));
    }

    private static long dropped(Engine engine) {
        return engine.droppedRecords().tallies().stream()
                .mapToLong(DroppedRecords.Tally::count)
                .sum();
    }

    private Phase phase(StreamsMetrics metrics, Set<String> missing) {
        boolean running = application.state() == ApplicationState.RUNNING
                && !application.threads().isEmpty();
        boolean restoring = metrics.restoreRemaining() > 0;
        if (running || restoring) {
            hasJoined = true;
            return running ? Phase.PROCESSING : Phase.RESTORING;
        }
        if (!missing.isEmpty()) {
            return Phase.WAITING;
        }
        return hasJoined ? Phase.REBALANCING : Phase.STARTING;
    }

    private static @Nullable Long lag(List<StreamThread> threads) {
        long sum = 0;
        for (StreamThread thread : threads) {
            long lag = thread.lag();
            if (lag < 0) {
                return null;
            }
            sum += lag;
        }
        return sum;
    }

    private List<String> warnings(StreamsMetrics metrics, long afterEnd) {
        List<String> lines = new ArrayList<>();
        if (afterEnd > 0) {
            lines.add("Records were dropped because an earlier run has closed their windows at its end: compute all"
                    + " again with run --fresh, or "
                    + (isQuery ? "remove grace" : "leave out emitStrategy() and suppress()") + " if the input grows");
        }
        if (metrics.droppedLate() > afterEnd) {
            lines.add(
                    "Late records were dropped: "
                            + (isQuery
                                    ? "raise grace, or remove it for unsorted files"
                                    : "raise the grace period of the windows, to TimeWindows.UNLIMITED_GRACE for unsorted files, or read them with onLate()"));
        }
        if (metrics.droppedUnmatched() > 0) {
            lines.add(
                    "A join dropped unmatched records: check their keys, use leftJoin(), or read them with onUnmatched()");
        }
        if (metrics.droppedInvalid() > 0) {
            lines.add("Records without a key, a value or a valid time were dropped: "
                    + "set the key with selectKey() or groupBy(), or filter them out");
        }
        return lines;
    }
}
