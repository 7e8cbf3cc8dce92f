package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.Footprint;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tells repeated changes of one partition from lost ones. Elasticsearch ignores both, since the document has a higher version.
 * After a crash, that version is the offset of a later record of this partition for the same document. So a conflict stays open
 * until that record comes. The change is lost when the partition passes that offset without the record, or ends before it.
 *
 * <p>A task does not know where a partition ends, except at the end of a finite run. But repeated records come at full speed:
 * when the partition is too slow to reach the offset, the user is warned. Any thread.
 */
final class Conflicts {

    /** The time over which the pace of the partition is measured. */
    static final long PERIOD_MS = 10_000;

    /** An offset that is more periods away at that pace is taken for one of another partition. */
    private static final int PERIODS_MAX = 100;

    /** Each report waits for the dead letter queue, and the task has to answer its worker in between. */
    private static final int REPORTS_MAX = 500;

    private static final Text REMEDY =
            Text.format("; the key is in several partitions or topics, or its topic was created again: set"
                    + " {external.version.header}, or write to a new index");

    private static final class Conflict {

        final Change change;
        final long storedVersion;
        final long bytes;
        /** Set after the warning, which lets the offset be committed. */
        boolean isDoubted;

        Conflict(Change change, long storedVersion) {
            this.change = change;
            this.storedVersion = storedVersion;
            this.bytes = Footprint.bytes(change.record());
        }
    }

    private final Refusals refusals;
    private final Consumer<Problem> warnings;
    private final AtomicLong freeBytes;
    /** By the place of their document. */
    private final Map<String, List<Conflict>> open = new LinkedHashMap<>();

    private boolean hasUnchecked;
    private boolean isClosed;
    private long periodStartMs = -1;
    private long periodStartOffset;

    /** @param freeBytes the memory for the open conflicts of all partitions */
    Conflicts(Refusals refusals, Consumer<Problem> warnings, AtomicLong freeBytes) {
        this.refusals = refusals;
        this.warnings = warnings;
        this.freeBytes = freeBytes;
    }

    /** Opens a conflict. A long repeat has more than fit the memory; those that fit stand for the others. */
    synchronized void add(Change change, long storedVersion) {
        if (isClosed || (freeBytes.get() <= 0 && !open.isEmpty())) {
            hasUnchecked = true;
            return;
        }
        Conflict conflict = new Conflict(change, storedVersion);
        freeBytes.addAndGet(-conflict.bytes);
        open.computeIfAbsent(change.place(), place -> new ArrayList<>(1)).add(conflict);
    }

    /** Closes the conflicts that a later change of their document explains or makes good. */
    synchronized void onFinished(Change change) {
        Long version = change.version();
        if (version != null && !open.isEmpty()) {
            remove(change.place(), conflict -> conflict.storedVersion <= version);
        }
    }

    /** Returns the first offset that may not be committed yet; the highest possible one if there is none. */
    synchronized long firstHeldOffset() {
        return matching(conflict -> !conflict.isDoubted).stream()
                .mapToLong(conflict -> conflict.change.record().originalKafkaOffset())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Reports the lost changes, and warns of doubtful ones.
     *
     * @param finished the offset below which all changes are finished
     * @param received the offset after the last record
     * @param hasEnded whether no record follows
     * @throws org.apache.kafka.connect.errors.ConnectException when a lost change fails the task
     */
    synchronized void judge(long finished, long received, boolean hasEnded, long nowMs) {
        if (open.isEmpty()) {
            periodStartMs = -1;
            hasUnchecked = false;
            return;
        }
        boolean isFinal = hasEnded && finished == received;
        List<Conflict> lost = matching(conflict -> isFinal || conflict.storedVersion < finished);
        for (Conflict conflict : lost.subList(0, Math.min(lost.size(), REPORTS_MAX))) {
            if (isFinal || !conflict.isDoubted) {
                report(conflict);
            }
            remove(conflict.change.place(), conflict::equals);
        }
        if (periodStartMs >= 0 && nowMs - periodStartMs >= PERIOD_MS) {
            long reach = received + (received - periodStartOffset) * PERIODS_MAX;
            matching(conflict -> !conflict.isDoubted && conflict.storedVersion >= reach)
                    .forEach(this::doubt);
            periodStartMs = -1;
        }
        if (periodStartMs < 0) {
            periodStartMs = nowMs;
            periodStartOffset = received;
        }
    }

    /** Forgets all conflicts. The next owner of the partition meets the open ones again. */
    synchronized void close() {
        isClosed = true;
        List.copyOf(open.keySet()).forEach(place -> remove(place, conflict -> true));
    }

    private void report(Conflict conflict) {
        warn(conflict);
        if (hasUnchecked) {
            warnings.accept(Code.INCOMPLETE_TARGET.of(
                    "Index {} has ignored more changes than can be set aside{}", conflict.change.index(), REMEDY));
        }
        refusals.refuse(
                conflict.change.record(),
                Text.of(
                        "index " + conflict.change.index() + " has ignored the change, as its document has the version "
                                + conflict.storedVersion + " from elsewhere",
                        REMEDY));
    }

    private void doubt(Conflict conflict) {
        conflict.isDoubted = true;
        warn(conflict);
    }

    private void warn(Conflict conflict) {
        warnings.accept(Code.INCOMPLETE_TARGET.of(
                "Index {} ignores changes from topic {}, as their documents have higher versions{}",
                conflict.change.index(),
                conflict.change.record().originalTopic(),
                REMEDY));
    }

    private List<Conflict> matching(Predicate<Conflict> condition) {
        return open.values().stream().flatMap(List::stream).filter(condition).toList();
    }

    private void remove(String place, Predicate<Conflict> condition) {
        List<Conflict> conflicts = open.get(place);
        if (conflicts == null) {
            return;
        }
        conflicts.stream().filter(condition).forEach(conflict -> freeBytes.addAndGet(conflict.bytes));
        conflicts.removeIf(condition);
        if (conflicts.isEmpty()) {
            open.remove(place);
        }
    }
}
