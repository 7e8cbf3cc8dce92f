package dev.millrace.broker.partition;

import dev.millrace.broker.statemachine.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Waits on behalf of a fetch that found less than its minimum bytes, until more records arrive or its deadline passes.
 * May watch partitions of several loops; its own state belongs to one of them, the home loop.
 *
 * <p>Counts the arriving bytes, so that a fetch that wants a megabyte is not retried for every record. The count may be
 * too high, which only causes an early retry.
 */
public final class PendingFetch {

    private final Loop home;
    private final List<Watch> watches;
    private final Attempt attempt;
    private final AtomicLong arrivedBytes = new AtomicLong();
    private Loop.@Nullable Timer deadline;
    private volatile long neededBytes;
    private volatile boolean done;

    /** Tries to answer the fetch. Called on the home loop. */
    @FunctionalInterface
    public interface Attempt {

        /**
         * @param last whether the deadline has passed, so that the fetch must be answered with the available records
         * @return the number of missing bytes; zero or less if the fetch was answered
         */
        long tryAnswer(boolean last);
    }

    /**
     * A partition to watch.
     *
     * @param seenEnd the readable end at the time of the read; if it has moved since, there are more records
     */
    public record Watch(Partition partition, ReadLimit limit, long seenEnd) {}

    private PendingFetch(Loop home, List<Watch> watches, long missingBytes, Attempt attempt) {
        this.home = home;
        this.watches = watches;
        this.neededBytes = missingBytes;
        this.attempt = attempt;
    }

    /**
     * Starts waiting. Any thread.
     *
     * @param watches at least one
     */
    public static void start(List<Watch> watches, long missingBytes, long deadlineMs, Attempt attempt) {
        Loop home = watches.get(0).partition().loop();
        PendingFetch fetch = new PendingFetch(home, List.copyOf(watches), missingBytes, attempt);
        home.executeInlineIfIdle(() -> fetch.begin(deadlineMs));
    }

    private void begin(long deadlineMs) {
        deadline = home.schedule(deadlineMs, () -> retry(true));
        byLoop().forEach((loop, watched) -> on(loop, () -> watched.forEach(this::register)));
    }

    private void register(Watch watch) {
        if (!done) {
            watch.partition().replication().pendingFetches().add(this, watch);
            if (watch.partition().leadershipCheck().hasQuestions()) {
                // The question may have come after the read.
                onChange();
            }
        }
    }

    private Map<Loop, List<Watch>> byLoop() {
        Map<Loop, List<Watch>> byLoop = new HashMap<>(2);
        for (Watch watch : watches) {
            byLoop.computeIfAbsent(watch.partition().loop(), loop -> new ArrayList<>())
                    .add(watch);
        }
        return byLoop;
    }

    private static void on(Loop loop, Runnable task) {
        if (loop.inLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    boolean isDone() {
        return done;
    }

    /** New bytes are readable in a watched partition. Partition's loop only. */
    void onBytes(long bytes) {
        if (arrivedBytes.addAndGet(bytes) >= neededBytes && !done) {
            on(home, () -> retry(false));
        }
    }

    /**
     * The leader or the disk of a watched partition has changed, or its readable bytes are unknown. Partition's loop
     * only.
     */
    void onChange() {
        if (!done) {
            on(home, () -> retry(false));
        }
    }

    private void retry(boolean last) {
        while (!done) {
            long arrivedBefore = arrivedBytes.get();
            long missing = attempt.tryAnswer(last);
            if (missing <= 0) {
                finish();
                return;
            }
            neededBytes = arrivedBefore + missing;
            // Bytes that arrived on other loops during the attempt were compared with the old number.
            if (arrivedBytes.get() < neededBytes) {
                return;
            }
        }
    }

    private void finish() {
        done = true;
        if (deadline != null) {
            deadline.cancel();
        }
        byLoop().forEach((loop, watched) -> on(
                loop,
                () -> watched.forEach(watch ->
                        watch.partition().replication().pendingFetches().remove(this))));
    }
}
