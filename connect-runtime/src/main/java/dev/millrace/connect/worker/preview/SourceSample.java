package dev.millrace.connect.worker.preview;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.source.SourceInstance;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Polls the first records of a source, on a thread of its own, since a connector may block.
 */
final class SourceSample {

    private static final long STOP_MS = 2_000;
    private static final Term RAISE_TIMEOUT = Term.of(Term.Kind.OPTION_ADVICE, ", or raise --timeout", "");

    /** A pause of this length after the first records ends the sample. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    private final ConfiguredPlugins plugins;
    private final Plugin plugin;
    private final Map<String, String> config;
    private final int count;
    private final boolean finite;
    private final Queue<SourceRecord> records = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private volatile boolean started;
    private volatile boolean atEnd;
    private volatile List<String> topics = List.of();

    /** Whether the source has shown that it has no records. A source that waits for its system has none either. */
    private volatile boolean empty;

    /** @param finite whether the sample ends once the source has caught up; else it waits for new records */
    SourceSample(ConfiguredPlugins plugins, Map<String, String> config, int count, boolean finite) {
        this.finite = finite;
        this.plugins = plugins;
        this.plugin = plugins.connectorToRun(config);
        this.config = new HashMap<>(config);
        this.count = count;
        this.config.remove(Mirror.ENABLE);
        plugins.source(config).prepare(SourceEnd.Use.SAMPLE, this.config);
    }

    /** Returns the one record that passes a test, if a finite sample reaches the source's end in time. */
    Optional<SourceRecord> only(Predicate<SourceRecord> wanted, Duration timeout) {
        take(wanted, timeout);
        return atEnd && records.size() == 1 ? records.stream().findFirst() : Optional.empty();
    }

    Sample take(Duration timeout) {
        return take(record -> true, timeout);
    }

    private Sample take(Predicate<SourceRecord> wanted, Duration timeout) {
        Thread thread = new Thread(() -> run(wanted), "preview");
        thread.setDaemon(true);
        thread.start();
        try {
            try {
                done.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .get();
            } finally {
                thread.join(STOP_MS);
            }
        } catch (ExecutionException e) {
            throw new ConnectException("the source fails", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("interrupted", e);
        }
        if (!started) {
            throw Code.UNREACHABLE.error(
                    "no task has started within {} s: check the source{}", timeout.toSeconds(), RAISE_TIMEOUT);
        }
        if (records.isEmpty() && !empty) {
            throw Code.UNREACHABLE.error(
                    "the source has neither returned a record nor reached its end within {} s: check that its system is reachable{}",
                    timeout.toSeconds(),
                    RAISE_TIMEOUT);
        }
        List<SourceRecord> first = records.stream().limit(count).toList();
        return new Sample(
                first,
                topics.isEmpty()
                        ? first.stream().map(SourceRecord::topic).distinct().toList()
                        : topics);
    }

    private void run(Predicate<SourceRecord> wanted) {
        var source = new DetachedSource(plugins, plugin, StoredOffsets.NONE);
        try {
            List<SourceInstance> tasks = source.start(config, done::completeExceptionally, () -> !done.isDone());
            started = !tasks.isEmpty();
            long lastRecordNs = 0;
            for (int i = 0; !done.isDone() && records.size() < count; i = (i + 1) % tasks.size()) {
                List<SourceRecord> polled = tasks.get(i).readRows();
                topics = source.topics();
                if (!polled.isEmpty()) {
                    polled.stream().filter(wanted).forEach(records::add);
                    lastRecordNs = System.nanoTime();
                } else if (finite && source.isCaughtUp()) {
                    empty = true;
                    atEnd = true;
                    break;
                } else if (records.isEmpty()) {
                    empty = source.isCaughtUp();
                } else if (System.nanoTime() - lastRecordNs > QUIET.toNanos()) {
                    break;
                }
            }
            done.complete(true);
        } catch (Exception | Error e) {
            done.completeExceptionally(e);
        } finally {
            source.close();
        }
    }
}
