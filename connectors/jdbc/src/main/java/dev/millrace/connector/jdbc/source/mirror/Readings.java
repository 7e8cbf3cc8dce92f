package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.mirror.MirroredTable.State;
import dev.millrace.connector.jdbc.source.query.AlteredException;
import dev.millrace.connector.jdbc.source.table.UnreadableException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.SourceEvent.Read;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables whose rows a log does not tell, one reading at a time, in steps between the log's transactions.
 *
 * <p>A reading needs no snapshot. It begins when the log has passed the table's description, and ends when the log has passed its last
 * query. So a key either has a change in between, which is its present row, or its read row is.
 *
 * <p>A first load holds the log instead, and sends its rows at once. If it takes long, it goes on in ranges of keys, between which the log
 * catches up. A range sees all changes that were sent before it, and the later ones bring its rows up to date.
 *
 * <p>Any other reading of a table in the log goes on at the worker's checkpoint after a kill, and before any other table is read. Log's thread only.
 */
final class Readings {

    /** Tells of the end of the worker's comparison, and of its commit of a range. */
    private static final Map<String, String> COMPARED = Map.of(Mirror.PARTITION, "#compared");

    private static final long RETRY_MS = 5_000;

    /** The longest time for which a load without a snapshot keeps the log waiting. */
    private static final long RANGE_MS_MAX = 10_000;

    /** The follower's part. */
    interface Host {
        /** Sends an event behind all changes so far. */
        void emit(SourceEvent event) throws SQLException;

        /** Keeps the group of the last event open until the log has passed a {@link ChangeLog#mark}. */
        void extendGroup(BooleanSupplier end);

        /** Returns the server's time for a reading; null unless the mirror feeds a history. */
        SourceEvent.@Nullable Time now();

        /** Looks at the catalog, which may {@link Readings#cancel} the reading. */
        void refresh() throws SQLException;

        /** Shows a failure after which only this reading is tried again; null after a success. */
        void onSetback(MirroredTable table, @Nullable RuntimeException failure);
    }

    /** Returns the next phase, itself to wait, or null at the end. */
    private interface Phase {
        @Nullable
        Phase step() throws SQLException;
    }

    private final MirroredTables tables;
    private final ChangeLog log;
    private final TableLoader loader;
    private final LogBatches offsets;
    private final MirrorSchedule schedule;
    private final boolean workerCompares;
    private final boolean feedsHistory;
    private final long snapshotMs;
    private final Host host;
    private List<String> snapshot = List.of();
    private List<MirroredTable> read = List.of();
    private Future<Boolean> rows = CompletableFuture.completedFuture(true);
    private SourceEvent.@Nullable Time snapshotTime;
    /** The time of the rows of the present reading. */
    private SourceEvent.@Nullable Time time;

    /** The table whose reading goes on at the {@link #checkpoint}, if that is still valid and no other reading comes between. */
    private @Nullable MirroredTable interrupted;

    private Map<String, ?> checkpoint = Map.of();
    private @Nullable Phase phase;
    private boolean loadsTogether;
    private boolean holdsLog;
    private boolean hasLoadedInRange;
    private boolean isComparing;
    /** The time at which the first load lets the log catch up. */
    private long rangeEndMs;

    private long startMs;
    private long nowMs;

    Readings(
            SourceConfig config,
            MirroredTables tables,
            ChangeLog log,
            TableLoader loader,
            LogBatches offsets,
            Host host) {
        this.tables = tables;
        this.log = log;
        this.loader = loader;
        this.offsets = offsets;
        this.schedule = MirrorSchedule.of(config.originalsStrings());
        this.workerCompares = config.workerCompares;
        this.feedsHistory = config.feedsHistory;
        this.snapshotMs = config.getLong(SourceSettings.SNAPSHOT_MS);
        this.host = host;
    }

    /**
     * Sets the statements by which the tables are loaded as they are at the log's position.
     *
     * @param together whether the targets are in use, so that the differences of all tables should be one group
     */
    void loadIn(List<String> statements, SourceEvent.@Nullable Time at, boolean together, long timeMs) {
        rangeEndMs = timeMs + (statements.isEmpty() && !together ? Math.min(snapshotMs, RANGE_MS_MAX) : snapshotMs);
        snapshotTime = at;
        snapshot = statements;
        loadsTogether = together;
        nowMs = timeMs;
        findCheckpoint();
        if (interrupted != null && interrupted.state == State.UNLOADED) {
            tables.all().stream().filter(MirroredTable::awaitsLoad).forEach(tables::readBesideLog);
        }
    }

    private void findCheckpoint() {
        Map<String, ?> stored = offsets.committed(Mirror.CHECKPOINT);
        checkpoint = new HashMap<>(stored);
        checkpoint.keySet().removeIf(field -> field.startsWith("#")); // The others are the position in the table.
        interrupted = null;
        for (MirroredTable table : tables.all()) {
            Map<String, ?> offset = offsets.offset(Mirror.tablePartition(table.topic()));
            LaterReading left = table.isLogged() && table.progress.isEmpty()
                    ? LaterReading.stored(table, offset, stored, log.serverRun(), nowMs)
                    : null;
            if (left != null) {
                table.continueReading(left, offset);
                interrupted = table;
            }
        }
    }

    private boolean isInterrupted(MirroredTable table) {
        return table.equals(interrupted) && table.reading != null;
    }

    /** Returns whether no event of the log may be taken now. */
    boolean holdsLog() {
        return holdsLog;
    }

    /** Returns whether the worker has a comparison to do between the changes. */
    boolean isComparing() {
        return isComparing;
    }

    boolean isActive() {
        return phase != null;
    }

    boolean includes(MirroredTable table) {
        return read.contains(table);
    }

    /** Returns the time since which a table may have changes that only a reading finds; {@link Long#MAX_VALUE} without one. */
    long behindSinceMs() {
        long sinceMs = Long.MAX_VALUE;
        for (MirroredTable table : tables.all()) {
            if (table.state != State.EQUAL && table.behindSinceMs == Long.MAX_VALUE) {
                table.behindSinceMs = nowMs;
            }
            sinceMs = Math.min(sinceMs, table.behindSinceMs);
        }
        return sinceMs;
    }

    /** Returns the start of the last complete reading of each table whose changes only a reading finds, by topic. */
    Map<String, Long> timesOfUnequalTables() {
        Map<String, Long> times = tables.all().stream()
                .filter(table -> table.state != State.EQUAL)
                .collect(Collectors.toMap(MirroredTable::topic, table -> table.readAtMs, Math::min, HashMap::new));
        Set<String> unreadable = new HashSet<>(tables.selectedTopics());
        tables.all().forEach(table -> unreadable.remove(table.topic()));
        unreadable.forEach(topic -> times.put(topic, SourceTime.UNKNOWN_MS));
        return times;
    }

    void step(long timeMs) throws SQLException {
        nowMs = timeMs;
        Phase before;
        do {
            before = phase;
            phase = before == null ? choose() : before.step();
        } while (!Objects.equals(phase, before));
    }

    /** Loads come first, then the table that has waited longest. All compared tables that are due share a reading, until it fails. */
    private @Nullable Phase choose() throws SQLException {
        List<MirroredTable> unequal = tables.all().stream()
                .filter(table -> table.state != State.EQUAL)
                .toList();
        // A table that is altered again and again must not always come first.
        unequal.stream().filter(table -> table.dueAtMs == Long.MIN_VALUE).forEach(table -> table.dueAtMs = nowMs);
        Optional<MirroredTable> unloaded =
                unequal.stream().filter(table -> table.state == State.UNLOADED).findFirst();
        holdsLog = unloaded.isPresent();
        MirroredTable next = unloaded.or(
                        () -> unequal.stream().filter(this::isInterrupted).findFirst())
                .or(() -> unequal.stream().min(Comparator.comparingLong(table -> table.dueAtMs)))
                .orElse(null);
        if (!rows.isDone()) {
            holdsLog |= !workerCompares;
            return null;
        }
        if (holdsLog && nowMs >= rangeEndMs && hasLoadedInRange) {
            return catchUp();
        }
        if (next == null || next.dueAtMs > nowMs) {
            return null;
        }
        startMs = nowMs;
        hasLoadedInRange = holdsLog;
        read = unequal.stream()
                .filter(table -> table.equals(next) || isReadWith(table, next))
                .toList();
        if (isAheadOfLog()) {
            return after(log.visibilityOfEvents(), this::begin);
        }
        return followsLog() ? after(log.mark()::getAsBoolean, this::begin) : this::begin;
    }

    /** Gives up the snapshot, and reads the log to its present end before the next range. */
    private Phase catchUp() throws SQLException {
        snapshot = List.of();
        holdsLog = false;
        hasLoadedInRange = false;
        if (feedsHistory) {
            tables.readAmidChanges(false);
        }
        return after(log.mark()::getAsBoolean, () -> {
            rangeEndMs = nowMs + Math.min(snapshotMs, RANGE_MS_MAX);
            return null;
        });
    }

    /** Ends a range of the first load in the middle of a table. */
    private Phase pause() throws SQLException {
        host.emit(new SourceEvent.Cancel());
        SourceEvent.Offset done = nextConfirmation();
        host.emit(done);
        return after(() -> isConfirmed(done), () -> {
            read.forEach(tables::onLoadPaused);
            findCheckpoint();
            read = List.of();
            return catchUp();
        });
    }

    /** Returns an offset whose commit tells that the worker has done the work before it. */
    private SourceEvent.Offset nextConfirmation() {
        long count = offsets.committed(COMPARED).get("count") instanceof Number last ? last.longValue() : 0;
        return new SourceEvent.Offset(COMPARED, Map.of("count", Math.max(count + 1, nowMs)));
    }

    private boolean isConfirmed(SourceEvent.Offset confirmation) {
        return offsets.committed(COMPARED).equals(confirmation.value());
    }

    private boolean isReadWith(MirroredTable table, MirroredTable first) {
        return first.isLogged()
                ? holdsLog
                        && loadsTogether
                        && table.state == State.UNLOADED
                        && table.progress.isEmpty()
                        && first.progress.isEmpty()
                : !table.isLogged() && table.dueAtMs <= nowMs && table.failures + first.failures == 0;
    }

    private boolean followsLog() {
        return read.get(0).isLogged() && !holdsLog;
    }

    private static Phase after(ChangeLog.Condition condition, Phase next) {
        return new Phase() {
            @Override
            public Phase step() throws SQLException {
                return condition.holds() ? next : this;
            }
        };
    }

    private Phase begin() throws SQLException {
        MirroredTable first = read.get(0);
        Read.Kind kind = kindOf(first);
        interrupted = null;
        if (kind != Read.Kind.CONTINUED) {
            checkpoint = Map.of();
            first.nextState = State.EQUAL;
            read.stream().filter(this::hasCheckpoints).forEach(this::nameReading);
        }
        if (kind == Read.Kind.AMID_CHANGES && !workerCompares) {
            Code.INCOMPLETE_TARGET.warn(
                    "All rows of {} are sent again. Rows that have left without an entry in the log stay; a worker of Millrace would delete them.",
                    first.records.subject().as(topics().toString()));
        }
        if (isAheadOfLog()) {
            log.onReadingAhead(false);
        }
        time = first.state == State.UNLOADED ? snapshotTime : host.now();
        emitWithTime(new Read(topics(), kind));
        Phase next = followsLog() ? afterWriters(first) : this::load;
        holdsLog |= !workerCompares;
        return next;
    }

    private Read.Kind kindOf(MirroredTable first) {
        if (isInterrupted(first)) {
            return Read.Kind.CONTINUED;
        }
        if (first.state == State.STALE) {
            return Read.Kind.AMID_CHANGES;
        }
        return first.progress.isEmpty() ? Read.Kind.WHOLE : Read.Kind.RESUMED;
    }

    /** A first load stores its progress itself. The rows of a compared table, and those for a history, must be from one time. */
    private boolean hasCheckpoints(MirroredTable table) {
        boolean isFirstLoad = table.state == State.UNLOADED && !(loadsTogether && table.progress.isEmpty());
        return workerCompares && !feedsHistory && table.isLogged() && !isFirstLoad;
    }

    private void nameReading(MirroredTable table) {
        table.reading = LaterReading.of(table, log.serverRun(), nowMs);
        tables.store(table);
    }

    private boolean isAheadOfLog() {
        return holdsLog && snapshot.isEmpty();
    }

    private void emitWithTime(SourceEvent event) throws SQLException {
        if (time != null) {
            host.emit(time);
        }
        host.emit(event);
    }

    /** Lets the other tables go first if that takes long, and waits longer the next time. */
    private Phase afterWriters(MirroredTable table) throws SQLException {
        ChangeLog.Condition visible = log.visibility(table.name);
        long endMs = nowMs + RETRY_MS * (table.failures + 1);
        return after(
                () -> nowMs >= endMs || visible.holds(),
                () -> visible.holds()
                        ? load()
                        : giveUp(
                                new ConnectException(
                                        "table " + table.name
                                                + " has to be read again, and waits for a transaction that writes it; end that one"),
                                0));
    }

    private @Nullable Phase giveUp(RuntimeException failure, long pauseMs) throws SQLException {
        for (MirroredTable table : read) {
            table.failures++;
            host.onSetback(table, failure);
        }
        host.emit(cancel(pauseMs));
        return null;
    }

    private Phase load() {
        boolean isFirst = read.get(0).state == State.UNLOADED;
        rows = loader.start(
                read.stream()
                        .map(table -> new TableLoader.Load(
                                table.newRecords(),
                                checkpoint.isEmpty() ? table.progress : checkpoint,
                                isFirst ? table.offset() : Map.of(),
                                table.reading))
                        .toList(),
                isFirst ? snapshot : List.of(),
                !read.get(0).isLogged(),
                isFirst ? rangeEndMs : Long.MAX_VALUE);
        return after(rows::isDone, this::check);
    }

    /** A table that was altered meanwhile may have looked empty. */
    private @Nullable Phase check() throws SQLException {
        RuntimeException failure = failure();
        if (isAheadOfLog()) {
            log.onReadingAhead(true);
        }
        if (failure instanceof AlteredException) {
            tables.doubt(read);
        }
        host.refresh();
        if (read.isEmpty()) {
            return null;
        }
        if (failure instanceof UnreadableException && holdsLog && loadsTogether) {
            // Each is then read alone, so the readable ones go on.
            read.forEach(table -> tables.move(table, State.MUTED));
        } else if (failure != null && holdsLog) {
            throw failure;
        }
        if (failure != null) {
            return giveUp(failure, read.size() > 1 ? 0 : RETRY_MS + nowMs - startMs);
        }
        read.forEach(table -> host.onSetback(table, null));
        if (!rows.resultNow()) {
            return pause();
        }
        return followsLog() ? after(log.mark()::getAsBoolean, this::compare) : this::compare;
    }

    private @Nullable RuntimeException failure() {
        try {
            rows.get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause() instanceof RuntimeException cause ? cause : new ConnectException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    private Phase compare() throws SQLException {
        if (holdsLog) {
            host.emit(new SourceEvent.Compare(topics()));
            return loadsTogether && snapshot.isEmpty() ? this::endWithoutSnapshot : this::end;
        }
        SourceEvent.Offset done = nextConfirmation();
        emitWithTime(new SourceEvent.CompareAside(topics(), done));
        isComparing = true;
        return after(() -> isConfirmed(done), this::end);
    }

    /** The rows are from different moments. Together with the changes up to the last query, they are from one. */
    private @Nullable Phase endWithoutSnapshot() throws SQLException {
        end();
        holdsLog = tables.all().stream().anyMatch(table -> table.state == State.UNLOADED);
        if (holdsLog) {
            return null;
        }
        BooleanSupplier mark = log.mark();
        host.extendGroup(mark);
        return after(mark::getAsBoolean, () -> null);
    }

    private @Nullable Phase end() {
        for (MirroredTable table : read) {
            table.hasBeenRead = true;
            table.readAtMs = startMs;
            table.failures = 0;
            if (table.isLogged()) {
                // Untold changes may come all the time, so a table rests as long as it was read.
                table.dueAtMs = table.state == State.STALE || table.nextState == State.MUTED
                        ? nowMs + (nowMs - startMs)
                        : nowMs;
                tables.move(table, table.nextState);
                table.behindSinceMs = table.state == State.EQUAL ? Long.MAX_VALUE : startMs;
                countReading(table);
            } else {
                table.dueAtMs = schedule.nextStartMs(startMs, nowMs);
                table.behindSinceMs = startMs;
            }
        }
        read = List.of();
        isComparing = false;
        return null;
    }

    private static void countReading(MirroredTable table) {
        if (table.state == State.EQUAL) {
            table.futileReadings = 0;
            table.isNew = false;
        } else if (++table.futileReadings == MirroredTable.READINGS_MAX) {
            Code.NO_CHANGE_LOG.warn(
                    "The log keeps missing changes of {}, as those of a cascade. They arrive later, so readers may see parts of transactions;"
                            + " change these rows by statements of their own.",
                    table.records.subject());
        }
    }

    /** Returns whether a table of the reading has a new version, or has gone. */
    boolean isOutdated() {
        return read.stream().anyMatch(table -> !table.equals(tables.get(table.name)));
    }

    /** Gives the reading up, and returns the event for that. */
    SourceEvent cancel(long pauseMs) {
        loader.cancel();
        read.forEach(table -> table.dueAtMs = nowMs + pauseMs);
        read = List.of();
        phase = null;
        isComparing = false;
        return new SourceEvent.Cancel();
    }

    private List<String> topics() {
        return read.stream().map(MirroredTable::topic).toList();
    }
}
