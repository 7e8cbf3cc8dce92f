package dev.millrace.connect.task;

import dev.millrace.connect.health.Vitals;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of a task since its start. Counters only grow. Any thread may read them.
 *
 * <p>In a source, {@code in} counts records from the connector and {@code out} records to the broker; in a sink it is the
 * other way round.
 */
public final class TaskCounters {

    private final ConnectorLedger ledger;
    private final Vitals vitals;
    private final TargetFigures target = new TargetFigures();
    private final Set<String> malformedTopics;
    private final AtomicLong malformed = new AtomicLong();
    private final AtomicLong in = new AtomicLong();
    private final AtomicLong out = new AtomicLong();
    private final AtomicLong distinctOut = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong retried = new AtomicLong();
    private final AtomicLong deadLettered = new AtomicLong();
    private volatile long lag = -1;
    private volatile @Nullable Map<String, SourceTime> sourceTimes;
    private volatile int undelivered;
    private volatile boolean idle;
    private volatile boolean isAtEnd;
    private final CatchUpWatch catchUp = new CatchUpWatch();
    private volatile @Nullable Supplier<Optional<Boolean>> sourcesWord;
    private volatile Supplier<List<String>> declaredTopics = List::of;
    private volatile LongSupplier remaining = () -> -1;
    private volatile @Nullable Problem lastError;

    /** Creates the counters of a task that shares its ledger with no other. */
    public TaskCounters() {
        this(new ConnectorLedger(), Set.of(), new Vitals());
    }

    /** @param malformedTopics those for which a source returns its malformed input */
    public TaskCounters(ConnectorLedger ledger, Set<String> malformedTopics, Vitals vitals) {
        this.vitals = vitals;
        this.malformedTopics = malformedTopics;
        this.ledger = ledger;
    }

    public Vitals vitals() {
        return vitals;
    }

    public TargetFigures target() {
        return target;
    }

    public ConnectorLedger ledger() {
        return ledger;
    }

    public void in(int records) {
        in.addAndGet(records);
    }

    void out(int records) {
        delivered(records, 0);
    }

    /** Counts records that a sink's connector has accepted, of which it has had some before. */
    public void delivered(int records, int again) {
        out.addAndGet(records);
        distinctOut.addAndGet(records - again);
    }

    public void skip() {
        skipped.incrementAndGet();
    }

    /** Counts records of a source that the brokers have accepted. */
    public void produced(String topic, int records) {
        vitals.onPassed();
        ledger.onProduced(topic, records);
        out(records);
        if (malformedTopics.contains(topic)) {
            malformed.addAndGet(records);
        }
    }

    /** Counts records of a source that a transformation or the connector has dropped. */
    public void dropped(int records) {
        vitals.onPassed();
        ledger.onSourceFiltered(records);
        skipped.addAndGet(records);
    }

    public void fail(Problem error) {
        failed.incrementAndGet();
        lastError = error;
    }

    void retry() {
        retried.incrementAndGet();
    }

    /** Notes why the task waits, without counting a failed record. */
    public void waitAfter(Problem error) {
        retry();
        vitals.onSetback(error.orCode(Code.UNREACHABLE));
    }

    public void deadLetters(int records) {
        deadLettered.addAndGet(records);
    }

    public void undelivered(int records) {
        undelivered = records;
    }

    public void lag(long records) {
        lag = records;
    }

    public void sourceTimes(Map<String, SourceTime> byWriter) {
        sourceTimes = byWriter;
    }

    /** The source's time of what a sink has written, by the mirror or job that it reads; null until it has its partitions. */
    public @Nullable Map<String, SourceTime> sourceTimes() {
        return sourceTimes;
    }

    public void idle(boolean nothingToDo) {
        Supplier<Optional<Boolean>> source = sourcesWord;
        Optional<Boolean> word = nothingToDo && source != null ? source.get() : Optional.empty();
        idle = nothingToDo && word.orElse(true);
        if (word.orElse(false)) {
            catchUp.onEnd();
        }
        isAtEnd = word.orElse(false);
    }

    /** Returns whether a source is idle by its own word. */
    public boolean isAtEnd() {
        return isAtEnd;
    }

    /** Adds a source's own word, if it has one, to {@link #idle()}: an empty poll may only mean that its system is slow. */
    public void idleOnlyWhen(Supplier<Optional<Boolean>> isCaughtUp) {
        sourcesWord = isCaughtUp;
    }

    public boolean isOfSource() {
        return sourcesWord != null;
    }

    public CatchUpWatch catchUp() {
        return catchUp;
    }

    /** Lets a source without a word of its own catch up by staying idle. Call it from time to time. */
    public void sampleIdleness(long nowMs) {
        if (sourcesWord != null) {
            catchUp.onSample(idle, in(), nowMs);
        }
    }

    /** Sets the connector's own word for {@link #declaredTopics()}. */
    public void declareTopics(Supplier<List<String>> ofConnector) {
        declaredTopics = ofConnector;
    }

    /** The topics that a source writes when it has records for them, if it tells. */
    public List<String> declaredTopics() {
        return declaredTopics.get();
    }

    /** Sets the connector's own word for {@link #remaining()}. */
    public void declareRemaining(LongSupplier ofConnector) {
        remaining = ofConnector;
    }

    /** A source's estimate of its unread records; negative without one. */
    public long remaining() {
        return remaining.getAsLong();
    }

    /** Records polled from the connector or consumed from the broker. */
    public long in() {
        return in.get();
    }

    /** Records acknowledged by the broker or delivered to the connector. */
    public long out() {
        return out.get();
    }

    /** Like {@link #out}, without the second delivery of a record. */
    public long distinctOut() {
        return distinctOut.get();
    }

    /** Records dropped by a transformation, or in a transaction that the connector has aborted. */
    public long skipped() {
        return skipped.get();
    }

    /** Failed records. */
    public long failed() {
        return failed.get();
    }

    /** Dead letters that a source has made by itself. They are part of {@link #out}, and not of {@link #failed}. */
    public long malformed() {
        return malformed.get();
    }

    public long retried() {
        return retried.get();
    }

    public long deadLettered() {
        return deadLettered.get();
    }

    /** Records that a sink has read and its connector has not accepted yet. */
    public int undelivered() {
        return undelivered;
    }

    /** Records in a sink's partitions that the connector has not accepted yet; -1 if unknown, and in a source. */
    public long lag() {
        return lag;
    }

    /** Whether the last poll returned nothing and all records are committed. */
    public boolean idle() {
        return idle;
    }

    /** The error of the last skipped record or of the last call that is tried again, or null. */
    public @Nullable Problem lastError() {
        Problem setback = vitals.setback();
        return setback == null ? lastError : setback;
    }

    /** The error of the last failed record, or null. */
    public @Nullable Problem lastRecordError() {
        return lastError;
    }
}
