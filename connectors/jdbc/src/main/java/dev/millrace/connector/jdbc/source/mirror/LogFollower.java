package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.NoLogException;
import dev.millrace.connector.jdbc.source.mirror.MirroredTable.State;
import dev.millrace.connector.jdbc.source.query.HeapShare;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.table.Inheritance;
import dev.millrace.connector.jdbc.source.table.RowSecurity;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.ProblemException;
import dev.millrace.rows.contract.problem.Term;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the events of a log into batches of whole transactions, and does the timed work between them. Log's thread only. */
final class LogFollower implements Readings.Host, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);

    /** Has a digest of the settings that shape the records. With others, all tables are compared once. */
    private static final Map<String, String> SETTINGS = Map.of(Mirror.PARTITION, "#settings");

    private static final long CHECK_MS = 2_000;
    private static final int CHECK_PAUSE_PER_WORK = 20;
    private static final long CHECK_PAUSE_MS_MAX = 15_000;
    private static final long READING_STEP_MS = 20;
    private static final long IDLE_WAIT_MS = 500;

    /** A position without changes is stored so often, and the server can then free its log. */
    private static final long IDLE_STORE_MS = 10_000;

    /** Changes wait so long for a busy worker, or for a pause in the log. */
    private static final long GATHER_MS = 20;

    /** The way to the worker. */
    record Outlet(
            ReadAhead<List<SourceEvent>> queue,
            OffsetStorageReader offsets,
            MirrorStatus status,
            LongSupplier lastWaitMs) {}

    private final SourceConfig config;
    private final Relations relations;
    private final ChangeLog log;
    private final Outlet outlet;
    private final MirrorStatus status;
    private final InstantSource clock;
    private final LogBatches batches;
    private final LogMarks marks;
    /** Null unless the mirror feeds a history. */
    private final @Nullable VersionTimes times;

    private final MirroredTables tables;
    private final TableLoader loader;
    private final Readings readings;
    private final EarlyValues earlyValues;
    private final Set<TableName> warnedOfGaps = new HashSet<>();
    private final Set<Object> setbacks = new HashSet<>();

    private SourceEvent.Outdated outdated = SourceEvent.Outdated.NONE;
    private boolean isWhole = true;

    /** Whether the worker has a part of a group. */
    private boolean owesCommit;

    /** Whether the catalog may have changed since the last {@link #refresh}. */
    private boolean mayBeAltered;

    private boolean isLoaded;
    private boolean isConsistent;
    private boolean hasCaughtUp;
    private boolean hasWarnedOfEarlyValues;
    private long sentAtMs;
    private long checkAtMs;
    private long confirmAtMs;
    private long readingStepAtMs;
    private long serverAheadMs;
    private long lastCommitMs;
    private long lastEventMs;

    /** No group ends before the log has passed it. */
    private BooleanSupplier groupMark = () -> true;

    LogFollower(
            SourceConfig config,
            Relations relations,
            ChangeLog log,
            HeapShare heap,
            Outlet outlet,
            InstantSource clock) {
        this.config = config;
        this.relations = relations;
        this.log = log;
        this.outlet = outlet;
        this.status = outlet.status();
        this.clock = clock;
        this.batches = new LogBatches(outlet.offsets());
        this.marks = new LogMarks(log, status, outlet.lastWaitMs(), clock);
        this.times = config.feedsHistory ? new VersionTimes(batches) : null;
        this.tables = new MirroredTables(config, relations, log, batches, outlet.offsets());
        this.loader = new TableLoader(
                config,
                log,
                relations.database().contact(),
                heap,
                new RowSecurity(config, outlet.offsets(), outlet.queue()::put),
                events -> {
                    if (events.get(0) instanceof SourceEvent.Rows rows) {
                        status.remaining.onSent(
                                rows.records().get(0).topic(), rows.records().size());
                    }
                    outlet.queue().put(events);
                },
                clock);
        this.readings = new Readings(config, tables, log, loader, batches, this);
        this.earlyValues = new EarlyValues(log, tables);
    }

    /** Finds the tables and the position. Sends nothing if the log can't be used. */
    void start() throws SQLException, NoLogException {
        Map<String, ?> stored = batches.offset(Mirror.LOG);
        try {
            log.open(stored);
        } catch (NoLogException e) {
            var selection = new Inheritance(config, relations);
            throw new NoLogException((e.getMessage() + " " + log.furtherNeeds(selection.names())).strip());
        }
        tables.refresh();
        requireFollowable();
        Map<String, String> settings = Map.of("digest", MirroredTable.digest(config.shapingSettings()));
        String loss = stored.isEmpty() ? null : log.resume();
        if (loss != null) {
            requireComparisons("changes may be missing, because " + loss);
            Code.NO_CHANGE_LOG.warn("All tables are read again, because {}.", loss);
        }
        List<String> snapshot = List.of();
        SourceEvent.Time snapshotTime = null;
        if (stored.isEmpty() || loss != null || (config.workerCompares && !settings.equals(batches.offset(SETTINGS)))) {
            // The log would expire again during the snapshot of a first load. Muted tables are loaded while the log is
            // read.
            boolean loadTookTooLong = loss != null
                    && tables.all().stream().anyMatch(table -> table.state == State.UNLOADED)
                    && log.hasExpired();
            State first = loadTookTooLong ? State.MUTED : State.UNLOADED;
            snapshotTime = now();
            snapshot = log.begin();
            tables.beginLoad(first, !stored.isEmpty(), settings.equals(batches.offset(SETTINGS)));
            batches.store(SETTINGS, settings);
        }
        if (config.feedsHistory) {
            tables.readAmidChanges(!snapshot.isEmpty());
        }
        readings.loadIn(snapshot, snapshotTime, tables.isLoadedAgain(), clock.millis());
        follow();
        send(List.of(new SourceEvent.Follow()));
        sendFiltered();
        flush();
        for (MirroredTable table : tables.all()) {
            if (table.state == State.UNLOADED) {
                table.estimatedRows =
                        relations.estimateRows(table.records.planner().relation());
                status.remaining.expect(table.topic(), table.estimatedRows);
            }
        }
        tables.sort();
        serverAheadMs = relations.session().now().toEpochMilli() - clock.millis();
        checkAtMs = clock.millis() + CHECK_MS;
        marks.set();
    }

    private void requireFollowable() {
        for (MirroredTable table : tables.all()) {
            if (!table.isLogged()) {
                requireComparisons("table " + table.name + " is not in the log (" + table.obstacle + ")");
            } else if (table.isReplacement) {
                requireComparisons("table " + table.name + " was replaced, or has another key");
            }
        }
    }

    private void follow() throws SQLException {
        tables.follow();
        status.show(tables, readings);
    }

    private void requireComparisons(String reason) {
        if (!config.workerCompares) {
            throw Mirror.needsComparisons(reason);
        }
    }

    /** Takes an event, or waits a short time for one. */
    void step() throws SQLException, InterruptedException {
        long nowMs = clock.millis();
        if (isWhole && (marks.canServeWait(nowMs) || nowMs >= readingStepAtMs || readings.holdsLog())) {
            readingStepAtMs = nowMs + READING_STEP_MS;
            refreshIfAltered();
            tables.forgetPassedFormers();
            readings.step(nowMs);
            status.workerIsBusy = readings.isComparing();
            status.behindSinceMs = readings.behindSinceMs();
            noteProgress();
        }
        if (nowMs >= checkAtMs) {
            check();
        }
        confirmIfDue(nowMs);
        LogEvent event = null;
        if (readings.holdsLog()) {
            outlet.queue().awaitClose(READING_STEP_MS / 4);
        } else {
            event = log.next(waitMs(nowMs));
        }
        if (event != null) {
            lastEventMs = clock.millis();
            take(event, nowMs);
        }
        if (batches.isFull(isWhole) || (isWhole && isDue(nowMs - sentAtMs, event == null))) {
            refreshIfAltered();
            flush();
        } else if (event == null && isWhole && !batches.isEmpty()) {
            outlet.queue().awaitWorker(1); // The changes that come meanwhile join this batch, and share its commit.
        }
    }

    /** Whole transactions wait for further ones only in a backlog. */
    private long waitMs(long nowMs) {
        if (!batches.isEmpty()) {
            return isWhole && marks.isPassed() ? 0 : 1;
        }
        long usualMs =
                readings.isActive() || !isWhole || !isConsistent || !marks.isPassed() ? READING_STEP_MS : IDLE_WAIT_MS;
        return marks.pollMs(usualMs, lastEventMs, nowMs);
    }

    private boolean isDue(long ageMs, boolean logPauses) {
        if (batches.isEmpty() || owesCommit) {
            return owesCommit || ageMs >= IDLE_STORE_MS;
        }
        return ageMs >= GATHER_MS || (logPauses && outlet.queue().awaitWorker(0));
    }

    private void take(LogEvent event, long nowMs) throws SQLException {
        if (event instanceof LogEvent.Commit commit) {
            endVersions(commit);
            isWhole |= earlyValues.allowEndAt(commit, nowMs) && groupMark.getAsBoolean();
            if (commit.timeMs() != 0) {
                lastCommitMs = commit.timeMs() - serverAheadMs;
                status.readUntilMs = lastCommitMs;
            }
        } else if (event instanceof LogEvent.Change change) {
            MirroredTable table =
                    changed(change.isOfFormerTable() ? tables.former(change.table()) : unmuted(change.table()));
            if (table != null) {
                add(table, change);
            }
        } else if (event instanceof LogEvent.Truncate truncate) {
            for (TableName name : truncate.tables()) {
                truncate(changed(tables.get(name) == null ? tables.former(name) : unmuted(name)));
            }
        } else if (event instanceof LogEvent.Untold untold) {
            untold.tables().forEach(name -> onUntold(name, untold.skipsChanges()));
        } else if (event instanceof LogEvent.Respelled respelled) {
            for (TableName name : respelled.tables()) {
                mute(tables.get(name));
            }
        } else {
            refresh();
        }
    }

    /** The log keeps a bad row after its correction. A reading of its table reports the row, and passes once that is corrected. */
    private void add(MirroredTable table, LogEvent.Change change) {
        try {
            batches.add(table, change);
        } catch (ProblemException e) {
            LOG.debug("A change is left to a reading: table={} error={}", table.name, e.getMessage());
            onUntold(table.name, true);
        }
    }

    private void endVersions(LogEvent.Commit commit) {
        if (times == null || !times.onCommit()) {
            return;
        }
        batches.endPart(log.position(), true);
        if (!commit.isExact() && !hasWarnedOfEarlyValues) {
            hasWarnedOfEarlyValues = true;
            Code.INCOMPLETE_TARGET.warn(
                    "A version in the history may lack a generated or long value, or have a later one, since those are not in the log;"
                            + " give a table without generated columns REPLICA IDENTITY FULL.");
        }
    }

    @Override
    public SourceEvent.@Nullable Time now() {
        return times == null ? null : times.ofReading(relations.session().now());
    }

    /** Returns the present table of a change; null if the change is left out. */
    private @Nullable MirroredTable unmuted(TableName name) {
        MirroredTable table = tables.get(name);
        if (table != null && table.state == State.MUTED) {
            onUntold(name, true);
            return null;
        }
        if (table != null && table.awaitsLoad()) {
            isWhole = false; // The load must not begin before this transaction's commit, which it has to see.
            return null;
        }
        return table;
    }

    /** Opens the transaction of a table's change, and returns that table. */
    private @Nullable MirroredTable changed(@Nullable MirroredTable table) {
        if (table == null) {
            return null;
        }
        if (isWhole) {
            status.readUntilMs = log.commitMicros() / 1_000 - serverAheadMs;
        }
        isWhole = false;
        if (times != null) {
            batches.setTime(times.ofChange(log.commitMicros()));
        }
        return table;
    }

    private void onUntold(TableName name, boolean skipsChanges) {
        MirroredTable table = tables.get(name);
        MirroredTable subject = table == null ? tables.former(name) : table;
        if (skipsChanges && times != null && subject != null && subject.isLogged() && warnedOfGaps.add(name)) {
            Code.INCOMPLETE_TARGET.warn(
                    "The history of {} may lack versions, since the log does not tell all its changes. Let the mirror catch up before"
                            + " each statement that alters or drops the table, and change rows by plain statements, not by cascades.",
                    subject.records.subject());
        }
        if (table != null) {
            table.nextState = table.nextState == State.MUTED ? State.MUTED : State.STALE;
            if (table.state == State.EQUAL
                    || (table.state == State.UNLOADED && !table.awaitsLoad() && !readings.includes(table))) {
                tables.move(table, State.STALE);
            } else if (table.reading != null) {
                tables.store(table);
            }
        }
    }

    /** A target may take 'a' and 'A' for one key, so it needs the tombstone of the old one first. */
    private void mute(@Nullable MirroredTable table) throws SQLException {
        if (table != null && config.workerCompares) {
            if (table.state != State.MUTED && readings.includes(table)) {
                send(List.of(readings.cancel(0)));
            }
            table.nextState = State.MUTED;
            tables.move(table, State.MUTED);
        }
    }

    private void truncate(@Nullable MirroredTable table) throws SQLException {
        if (table != null) {
            requireComparisons("table " + table.name + " was truncated");
            if (readings.includes(table)) {
                send(List.of(readings.cancel(0)));
            }
            if (table.reading != null) {
                // Voids the checkpoint. Rows that were read but not yet sent get no tombstones, and would come back.
                tables.move(table, table.state);
            }
            if (!batches.truncate(table.topic())) {
                onUntold(table.name, true);
            }
        }
    }

    private void noteProgress() throws SQLException {
        if (readings.holdsLog()) {
            return;
        }
        if (!marks.isPassed()) {
            if (marks.isEstimateDue()) {
                sendHeartbeat(
                        Math.min(lastCommitMs, marks.timeMs()), true); // The server's clock may have been set forward.
            }
            return;
        }
        sendHeartbeat(marks.timeMs(), false);
        if (!isLoaded && tables.all().stream().noneMatch(this::isAwaited)) {
            isLoaded = true;
            marks.set();
            return;
        }
        marks.onPassed();
        if (isLoaded && !isConsistent) {
            isConsistent = true;
            emit(new SourceEvent.Consistent());
        }
        if (!hasCaughtUp && outdated.topics().isEmpty() && tables.all().stream().allMatch(LogFollower::hasAllRows)) {
            hasCaughtUp = true;
            emit(new SourceEvent.CaughtUp());
        }
    }

    private void sendHeartbeat(long readUntilMs, boolean isEstimate) throws SQLException {
        if (!marks.isAfterLastHeartbeat(readUntilMs) || !isWhole || !config.workerCompares) {
            return;
        }
        if (!batches.isEmpty() || owesCommit) {
            flush();
        }
        offer(List.of(
                reached(),
                new SourceEvent.Heartbeat(new SourceTime(readUntilMs, readings.timesOfUnequalTables()), isEstimate)));
        marks.onHeartbeat(readUntilMs);
    }

    private SourceEvent reached() {
        return new SourceEvent.Reached(
                log.positionText(), readings.timesOfUnequalTables().keySet());
    }

    private boolean isAwaited(MirroredTable table) {
        return !hasAllRows(table) && table.failures == 0 && !tables.isLeftBehind(table);
    }

    private static boolean hasAllRows(MirroredTable table) {
        return table.hasBeenRead || table.state == State.EQUAL;
    }

    private void check() throws SQLException {
        long startMs = clock.millis();
        refresh();
        status.show(tables, readings);
        long nowMs = clock.millis();
        checkAtMs = nowMs + Math.min(CHECK_PAUSE_MS_MAX, Math.max(CHECK_MS, CHECK_PAUSE_PER_WORK * (nowMs - startMs)));
    }

    /**
     * Precedes the end of each batch, which would otherwise become a position without the changes that the log lacks. While a table in use is queued
     * for a reading, no batch is a true state anyway, and describing the tables after each alteration would delay the readings.
     */
    private void refreshIfAltered() throws SQLException, InterruptedException {
        if (isWhole) {
            mayBeAltered |= log.mayHaveNewVersions();
            log.hiddenAlterations().forEach(name -> onUntold(name, false));
        }
        if (mayBeAltered && tables.all().stream().noneMatch(this::isQueued)) {
            refresh();
        }
    }

    private boolean isQueued(MirroredTable table) {
        return table.isOutdated() && !table.isNew && !readings.includes(table);
    }

    @Override
    public void refresh() throws SQLException {
        mayBeAltered = false;
        if (tables.refresh()) {
            if (readings.isOutdated()) {
                send(List.of(readings.cancel(0)));
            }
            clearSetbacks();
            requireFollowable();
            follow();
            sendFiltered();
        }
    }

    private void sendFiltered() throws SQLException {
        Set<String> topics = tables.all().stream()
                .filter(table -> !table.records.filter().isEmpty())
                .map(MirroredTable::topic)
                .collect(Collectors.toSet());
        if (!topics.isEmpty()) {
            send(List.of(new SourceEvent.Filtered(topics)));
        }
    }

    @Override
    public void onSetback(MirroredTable table, @Nullable RuntimeException failure) {
        TableName party = table.name;
        Database database = relations.database();
        if (failure == null) {
            database.contact().onSuccess(party);
        } else {
            LOG.info(
                    "The table will be read again: table={}",
                    party,
                    failure instanceof JdbiException e ? database.shown(e) : failure);
            setbacks.add(party);
            Term subject = table.records.subject();
            Problem problem = failure instanceof JdbiException e
                    ? database.problem(subject + " can't be read: ", e)
                    : Problem.from(failure);
            database.contact().onRetry(party, problem.about(subject));
        }
    }

    private void clearSetbacks() {
        setbacks.forEach(relations.database().contact()::onSuccess);
        setbacks.clear();
    }

    @Override
    public void emit(SourceEvent event) throws SQLException {
        status.show(tables, readings);
        List<SourceEvent> batch = takeBatch();
        batch.add(event);
        send(batch);
    }

    @Override
    public void extendGroup(BooleanSupplier end) {
        groupMark = end;
        isWhole = end.getAsBoolean();
        owesCommit = true;
    }

    private void flush() throws SQLException {
        send(takeBatch());
    }

    private List<SourceEvent> takeBatch() {
        owesCommit = !isWhole;
        List<SourceEvent> batch = batches.take(log.position(), isWhole);
        if (config.workerCompares) {
            SourceEvent.Outdated before = outdated;
            outdated = tables.outdated(clock.millis());
            if (!outdated.equals(before)) {
                batch.add(outdated);
            }
            if (isWhole) {
                batch.add(reached());
            }
        }
        return batch;
    }

    private void send(List<SourceEvent> batch) throws SQLException {
        offer(batch);
        sentAtMs = clock.millis();
    }

    /** The server ends a silent connection. */
    private void offer(List<SourceEvent> batch) throws SQLException {
        while (!outlet.queue().offer(batch, CHECK_MS)) {
            confirmIfDue(clock.millis());
        }
    }

    private void confirmIfDue(long nowMs) throws SQLException {
        if (nowMs >= confirmAtMs) {
            confirmAtMs = nowMs + CHECK_MS;
            status.retainedBytes = log.confirm(batches.committed(Mirror.LOG));
        }
    }

    @Override
    public void close() {
        clearSetbacks();
        relations.database().contact().onSuccess(tables);
        loader.close();
    }
}
