package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.TableVersion;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.table.Inheritance;
import dev.millrace.connector.jdbc.source.table.RowSecurity;
import dev.millrace.connector.jdbc.source.table.ScanPlanner;
import dev.millrace.connector.jdbc.source.table.SourceRelation;
import dev.millrace.connector.jdbc.source.table.TableDefinitions;
import dev.millrace.connector.jdbc.source.table.TableDiscovery;
import dev.millrace.connector.jdbc.source.table.TableTopics;
import dev.millrace.connector.jdbc.source.table.UnreadableException;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Keeps the tables of a mirror that follows a log in step with the catalog, and stores their states. Log's thread only. */
final class MirroredTables {

    /** Tables up to this size keep the order of their names. */
    private static final long SMALL_ROWS = 10_000;

    /** Tells of the last load of all tables. */
    private static final Map<String, String> LOAD = Map.of(Mirror.PARTITION, "#load");

    private static final String AGAIN = "again";
    private static final String SAME_KEYS = "same-keys";

    private final SourceConfig config;
    private final Relations relations;
    private final ChangeLog log;
    private final LogBatches out;
    private final TableTopics tableTopics;
    private final TableDefinitions definitions;
    /** Null unless the mirror feeds a history. */
    private final @Nullable FormerTables formers;

    private final Set<String> warnings = new HashSet<>();
    private Map<TableName, MirroredTable> tables = Map.of();
    private @Nullable Map<TableName, TableVersion> versions;
    private List<MirroredTable> doubted = List.of();
    private Set<String> selectedTopics = Set.of();

    /** The problems of the tables that their settings do not fit, as after a masked column was renamed. */
    private List<Problem> misfits = List.of();

    private boolean isFirst = true;

    private final ReadingHold<MirroredTable> hold = new ReadingHold<>();

    MirroredTables(
            SourceConfig config, Relations relations, ChangeLog log, LogBatches out, OffsetStorageReader offsets) {
        this.config = config;
        this.relations = relations;
        this.log = log;
        this.out = out;
        this.tableTopics = new TableTopics(config, relations, offsets);
        this.definitions = new TableDefinitions(config, relations.database());
        this.formers = config.feedsHistory ? new FormerTables(config, log, out, tableTopics) : null;
    }

    /** Returns the tables, parents before their children. */
    Collection<MirroredTable> all() {
        return tables.values();
    }

    /** Returns the topics of all selected tables, also of those that can't be read. */
    Set<String> selectedTopics() {
        return selectedTopics;
    }

    @Nullable
    MirroredTable get(TableName name) {
        return tables.get(name);
    }

    /** Returns the version of a table that the catalog has lost, while the log may still have its changes. */
    @Nullable
    MirroredTable former(TableName name) {
        return formers == null ? null : formers.get(name);
    }

    /** Call it between two transactions, before a reading begins. */
    void forgetPassedFormers() throws SQLException {
        if (formers != null) {
            formers.forgetPassed();
        }
    }

    SourceEvent.Outdated outdated(long nowMs) {
        List<MirroredTable> found =
                all().stream().filter(MirroredTable::isOutdated).toList();
        Set<MirroredTable> inUse = found.stream().filter(table -> !table.isNew).collect(Collectors.toSet());
        boolean wasGivenUp = hold.isGivenUp();
        boolean holdsAll = hold.holds(inUse, nowMs);
        if (hold.isGivenUp() && !wasGivenUp) {
            Code.INCOMPLETE_TARGET.warn(
                    "Tables are altered faster than they can be read again, so the others go on without them. Readers may see states"
                            + " that the source never had, until those changes pause.");
        }
        return new SourceEvent.Outdated(found.stream().map(MirroredTable::topic).collect(Collectors.toSet()), holdsAll);
    }

    /** Returns whether the other tables go on without this one, since alterations leave no gap for their readings. */
    boolean isLeftBehind(MirroredTable table) {
        return hold.isGivenUp() && table.isOutdated();
    }

    /** Has tables described again, whose versions may have changed and changed back. */
    void doubt(List<MirroredTable> outdated) {
        doubted = outdated;
        versions = null;
    }

    /** Describes the new and the altered tables. Returns whether the catalog has changed. */
    boolean refresh() throws SQLException {
        Map<TableName, TableVersion> before = versions;
        versions = log.versions();
        if (versions.equals(before)) {
            return false;
        }
        var inheritance = new Inheritance(config, relations);
        if (isFirst && out.offset(OffsetFormat.MIRRORED_TABLES).isEmpty()) {
            config.tables.requireMatches(inheritance.found());
        }
        definitions.onSearch(inheritance);

        log.select(inheritance.names());
        tables = describe(inheritance);
        sort();
        inheritance.warnings(inheritance.tables(), tableTopics).forEach(this::warn);
        inheritance.warningsOfQueries(tableTopics).forEach(this::warn);
        isFirst = false;
        return true;
    }

    /** The versions are read first, so that the next look notices any later change. */
    private Map<TableName, MirroredTable> describe(Inheritance inheritance) throws SQLException {
        Map<TableName, TableVersion> present = log.versions();

        Set<String> stored = stored(OffsetFormat.TOPICS);
        relations.database().contact().onSuccess(this);
        List<SourceRelation> selected = tableTopics.of(inheritance);
        selectedTopics = selected.stream().map(source -> source.topic().name()).collect(Collectors.toSet());
        Map<TableName, MirroredTable> described = new LinkedHashMap<>();
        List<Problem> found = new ArrayList<>();
        for (SourceRelation source : selected) {
            QualifiedName name = Objects.requireNonNull(source.table());
            String topic = source.topic().name();
            TableVersion version = present.getOrDefault(name.name(), new TableVersion("", "", "no plain table"));
            if (inheritance.hasRowsOfChildren(name)) {
                version = new TableVersion(
                        version.identity(), version.definition(), "read with the tables that inherit from it");
            }
            MirroredTable table = tables.get(name.name());
            try {
                if (table == null
                        || doubted.contains(table)
                        || !table.version.equals(version)
                        || !table.topic().equals(topic)) {
                    MirroredTable former = table;
                    ScanPlanner planner = tableTopics.planner(source);
                    table = new MirroredTable(
                            planner,
                            source,
                            definitions.of(source, planner.relation().restriction()),
                            version);
                    table.continueAt(out.offset(Mirror.tablePartition(topic)), stored.contains(topic), log);
                    table.isNew = former == null ? !stored.contains(topic) : former.isNew;
                    // Muting would cost a history its versions, so its table stays stale, as after a stop.
                    if (former != null
                            && config.workerCompares
                            && !config.feedsHistory
                            && table.retypesColumnOf(former)) {
                        table.state = MirroredTable.State.MUTED;
                    } else if (config.feedsHistory
                            && table.isLogged()
                            && !stored.contains(topic)
                            && !table.isReplacement) {
                        table.state =
                                MirroredTable.State.STALE; // A new topic has no old keys, so its changes need not wait.
                    }
                }
                described.put(name.name(), table);
            } catch (JdbiException e) {
                onUnreadable(source.subject(), e, stored.isEmpty() && isFirst && present.equals(log.versions()));
            } catch (SettingException e) {
                if (stored.isEmpty() && isFirst) {
                    throw e;
                }
                Problem cause = e.problem();
                found.add(cause.withText(cause, " (the table is not mirrored until then)")
                        .about(source.subject()));
            }
        }
        misfits.stream().filter(problem -> !found.contains(problem)).forEach(Problem::withdraw);
        found.stream().filter(problem -> !misfits.contains(problem)).forEach(Problem::raise);
        misfits = found;
        return described;
    }

    /** A new table may still lack its grants, which must not stop the others. */
    private void onUnreadable(Term table, JdbiException failure, boolean isFatal) {
        Database database = relations.database();
        if (database.isTransient(failure)) {
            throw failure;
        }
        var refusal = new UnreadableException(table, database, failure);
        if (isFatal) {
            throw refusal;
        }
        database.contact().onRetry(this, Problem.from(refusal));
        versions = null;
    }

    /**
     * Puts small tables before large ones, and parents before their children. A job that gets its products after its orders has to take back
     * and repeat its results for all orders.
     */
    void sort() {
        Map<TableName, MirroredTable> unordered = new LinkedHashMap<>(tables);
        Map<TableName, MirroredTable> ordered = new LinkedHashMap<>();
        tables.entrySet().stream()
                .sorted(Comparator.comparingLong(table -> Math.max(SMALL_ROWS, table.getValue().estimatedRows)))
                .forEachOrdered(table -> append(table.getKey(), unordered, ordered));
        tables = ordered;
    }

    private static void append(TableName name, Map<TableName, MirroredTable> from, Map<TableName, MirroredTable> to) {
        MirroredTable table = from.remove(name);
        if (table != null) {
            table.records.planner().relation().parents().forEach(parent -> append(parent, from, to));
            to.put(name, table);
        }
    }

    private Set<String> stored(String field) {
        return out.offset(OffsetFormat.MIRRORED_TABLES).get(field) instanceof String list && !list.isEmpty()
                ? new TreeSet<>(List.of(list.split(",", -1)))
                : new TreeSet<>();
    }

    /** Has the log follow the present tables, stores their states, and tells the user of those that it can't follow. */
    void follow() throws SQLException {
        tableTopics.takeChanges().forEach(claim -> out.store(claim.partition(), claim.value()));
        Set<String> gone = stored(OffsetFormat.TOPICS);
        gone.removeAll(selectedTopics);
        Map<String, List<Term>> compared = new TreeMap<>();
        for (MirroredTable table : all()) {

            if (table.progress.isEmpty()) {
                store(table);
            }
            if (table.obstacle != null) {
                compared.computeIfAbsent(table.obstacle, reason -> new ArrayList<>())
                        .add(table.records.subject().as(table.name.toString()));
            } else {
                out.store(Mirror.visibilityPartition(table.topic()), RowSecurity.ALL_ROWS);
            }
            if (!config.logOptions().publication().isEmpty()) {
                PublishedColumns.follow(table, config, out).ifPresent(this::warn);
            }
        }
        out.store(
                OffsetFormat.MIRRORED_TABLES,
                Map.of(
                        OffsetFormat.TOPICS,
                        all().stream().map(MirroredTable::topic).collect(Collectors.joining(","))));
        if (formers != null) {
            formers.follow(tables);
        }
        log.follow(all().stream()
                .filter(MirroredTable::isLogged)
                .map(table -> table.logged(false))
                .toList());
        if (!gone.isEmpty()) {
            warn(Problem.of(Code.MISSING_TABLE, Mirror.missingTables(gone))
                    .about(Term.table(gone.iterator().next())));
        }
        compared.forEach((reason, names) -> warn(Code.NO_CHANGE_LOG.of(
                "Changes of {} arrive later, by comparison instead of the log, so joins with other tables may show parts of transactions: {}",
                TableDiscovery.listed(names),
                reason)));
        definitions.report();
    }

    /**
     * Prepares the readings of a history at a task's start. It needs each change, and no row that is ahead of the log. So a reload, and a load
     * without a snapshot, let the changes go on.
     */
    void readAmidChanges(boolean hasSnapshot) {
        for (MirroredTable table : all()) {
            if (table.state == MirroredTable.State.UNLOADED && !hasSnapshot) {
                move(table, table.isReplacement ? MirroredTable.State.MUTED : MirroredTable.State.STALE);
            } else if (table.state == MirroredTable.State.EQUAL
                    && !out.committed(Mirror.resendPartition(table.topic())).isEmpty()) {
                move(table, MirroredTable.State.STALE);
            }
        }
    }

    /**
     * Takes a table whose load has stopped before its end, after the worker has committed all of that. The worker stores the progress only if it
     * has sent the rows at once. Otherwise they are to be compared, and the reading goes on beside the log.
     */
    void onLoadPaused(MirroredTable table) {
        Map<String, ?> offset = out.committed(Mirror.tablePartition(table.topic()));
        table.takeProgress(offset);
        if (table.progress.isEmpty()) {
            readBesideLog(table);
        } else if (table.nextState != MirroredTable.State.EQUAL) {
            move(table, table.nextState);
        } else {
            table.reading = null;
            out.store(Mirror.tablePartition(table.topic()), offset);
        }
    }

    /** Lets the log go on while a table with old rows in its topic is read. Its changes are sent if its old keys can't be mistaken for new ones. */
    void readBesideLog(MirroredTable table) {
        boolean keepsKeys = Boolean.TRUE.equals(out.offset(LOAD).get(SAME_KEYS)) && table.hasExactKeys();
        table.state = keepsKeys ? MirroredTable.State.STALE : MirroredTable.State.MUTED;
        store(table);
    }

    /**
     * Has all tables of the log read from the beginning.
     *
     * @param again whether an earlier position was followed, so that the targets are in use
     * @param sameSettings whether the topics' records were made with the present settings
     */
    void beginLoad(MirroredTable.State first, boolean again, boolean sameSettings) {
        List<MirroredTable> logged =
                all().stream().filter(MirroredTable::isLogged).toList();
        boolean sameKeys = sameSettings
                && logged.stream()
                        .allMatch(table ->
                                table.state == MirroredTable.State.EQUAL || table.state == MirroredTable.State.STALE);
        out.store(LOAD, Map.of(AGAIN, again, SAME_KEYS, sameKeys));
        logged.forEach(table -> move(table, first));
    }

    /** Returns whether the last load has followed an earlier position. */
    boolean isLoadedAgain() {
        return Boolean.TRUE.equals(out.offset(LOAD).get(AGAIN));
    }

    /** Gives a table another state, which voids the progress of its reading. */
    void move(MirroredTable table, MirroredTable.State state) {
        table.state = state;
        table.progress = Map.of();
        table.reading = null;
        store(table);
    }

    void store(MirroredTable table) {
        out.store(Mirror.tablePartition(table.topic()), table.offsetWithReading());
        if (formers != null && table.state == MirroredTable.State.EQUAL) {
            formers.remember(table);
        }
    }

    private void warn(Problem warning) {
        if (warnings.add(warning.toString())) {
            warning.raise();
        }
    }
}
