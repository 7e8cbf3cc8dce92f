package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.source.log.LoggedTable;
import dev.millrace.connector.jdbc.source.log.TableVersion;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.record.RowMask;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.source.table.RelationRecords;
import dev.millrace.connector.jdbc.source.table.ScanPlanner;
import dev.millrace.connector.jdbc.source.table.SourceRelation;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** One version of a table whose mirror follows a log, and the state of its topic. Log's thread only. */
final class MirroredTable {

    /** The names are stored in offsets. */
    enum State {
        /** It is read while the log waits, in ranges of keys if that takes long. */
        UNLOADED,
        /**
         * Its changes are left out until it has been read. The topic may have other keys for the same rows, and their tombstones would
         * delete a changed row from a target.
         */
        MUTED,
        /** Its changes are sent, and its other rows may be outdated. */
        STALE,
        EQUAL
    }

    /** A muted table under traffic needs two. */
    static final int READINGS_MAX = 3;

    private static final String STATE = "state";
    private static final String IDENTITY = "identity";
    private static final String DEFINITION = "definition";
    private static final String VALUES = "values";
    private static final String COLUMNS = "schema";
    private static final String REVISION = "revision";
    private static final String NEXT_STATE = "#next";

    final TableName name;
    final TableVersion version;
    final RelationRecords records;

    /** Why the table is compared; null if the log has its changes. */
    final @Nullable String obstacle;

    private final UnaryOperator<Schema> described;
    private final String identity;
    private final String values;
    private final String columns;
    private final Header replaces;
    private long revision;

    State state = State.MUTED;

    /** The offset of a first load that has sent some rows; empty otherwise. */
    Map<String, ?> progress = Map.of();

    /** The present or last reading, while its checkpoint may be valid. */
    @Nullable
    LaterReading reading;

    /** The state after the present reading. It is not {@code EQUAL} if the topic has missed a change since that began. */
    State nextState = State.EQUAL;

    /** Whether the topic has the rows of another table, or other keys. */
    boolean isReplacement;

    /** The readings in a row that have failed, or have given up waiting for a writer. */
    int failures;

    /** The time from which the topic lacks a reading; {@link Long#MAX_VALUE} if it lacks none. */
    long behindSinceMs = Long.MAX_VALUE;

    /** The readings in a row after which the topic has still missed a change. */
    int futileReadings;

    /** Whether this task is the first to find the table, and its topic has never been equal to it. */
    boolean isNew;

    boolean hasBeenRead;

    /** The start of this task's last complete reading. */
    long readAtMs = SourceTime.UNKNOWN_MS;

    /** The database's estimate before a first load; 0 or less without one. */
    long estimatedRows;

    /** The time of its next reading; {@link Long#MIN_VALUE} until it has joined their queue. */
    long dueAtMs = Long.MIN_VALUE;

    MirroredTable(ScanPlanner planner, SourceRelation source, UnaryOperator<Schema> described, TableVersion version) {
        Relation relation = planner.relation();
        this.name = Objects.requireNonNull(relation.table());
        this.version = version;
        this.described = described;
        this.records = RelationRecords.of(planner, source, described);
        records.requireFittingFilter();
        this.obstacle = version.obstacle() != null ? version.obstacle() : obstacleOfKey(planner);
        this.identity = digest(name.parts()
                + version.identity()
                + keyColumns().stream().map(MirroredTable::identityOf).toList());
        this.values = digest(
                name.parts() + (version.values().isEmpty() ? identity + version.definition() : version.values()));
        this.columns = digest(new TableDescription(records.schema(), List.of()).text());
        this.replaces = new ConnectHeaders()
                .addString(Mirror.REPLACES, source.topic().name())
                .lastWithName(Mirror.REPLACES);
    }

    /** Returns whether the topic may have a state that the table never had, and a reading is likely to mend that. */
    boolean isOutdated() {
        return (state == State.MUTED || state == State.STALE)
                && isLogged()
                && failures == 0
                && futileReadings < READINGS_MAX;
    }

    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Offsets store a digest of this text, so it must never change. */
    static List<?> identityOf(ResultColumn key) {
        ColumnType type = key.type().single();
        return switch (type.kind()) {
            case WHOLE_NUMBER -> List.of(key.name(), "INT" + type.size(), 0, 0);
            case DECIMAL -> List.of(key.name(), type.kind(), type.size(), type.scale());
            default -> List.of(key.name(), type.kind(), 0, 0);
        };
    }

    private static @Nullable String obstacleOfKey(ScanPlanner planner) {
        List<String> key = planner.relation().primaryKey();
        if (key.isEmpty()) {
            return TableVersion.NO_KEY;
        }
        return Set.copyOf(key).equals(Set.copyOf(planner.recordKey()))
                ? null
                : "the records have another key than the table";
    }

    private List<ResultColumn> keyColumns() {
        Relation relation = records.planner().relation();
        return relation.primaryKey().stream()
                .map(column -> relation.column(column, SourceSettings.PK_FIELDS))
                .toList();
    }

    /** Returns whether a column has got another kind of type. A target can only change to that when it gets all rows at once. */
    boolean retypesColumnOf(MirroredTable former) {
        List<ResultColumn> before = former.records.planner().relation().columns();
        return state == State.STALE
                && records.planner().relation().columns().stream()
                        .anyMatch(column -> before.stream()
                                .anyMatch(old -> old.name().equals(column.name())
                                        && old.type().kind() != column.type().kind()));
    }

    String topic() {
        return records.factory().topic();
    }

    boolean isLogged() {
        return obstacle == null;
    }

    /**
     * Takes over from the {@link #offset} of an earlier version or task.
     *
     * @param wasFollowed false if the table has been missing since
     */
    void continueAt(Map<String, ?> offset, boolean wasFollowed, ChangeLog log) throws SQLException {
        // A column may get its first type back when only some rows were sent in the second. A target makes it again,
        // and needs them all.
        boolean isUnfinished =
                !columns.equals(offset.get(COLUMNS)) && !State.EQUAL.name().equals(offset.get(STATE));
        boolean keepsValues = values.equals(offset.get(VALUES));
        boolean keepsIdentity = keepsValues || identity.equals(offset.get(IDENTITY));
        // Changes may have been sent under rewritten keys, such as 1 for 1.0, which the tombstones of the old ones
        // delete in a target.
        boolean needsAll = isUnfinished || !keepsIdentity;
        revision = offset.get(REVISION) instanceof Number last ? last.longValue() + (needsAll ? 1 : 0) : 0;
        records.factory().revise(revision);
        if (!wasFollowed || !isLogged() || !keepsIdentity) {
            isReplacement = !offset.isEmpty();
            return;
        }
        State before = State.valueOf(String.valueOf(offset.get(STATE)));
        Predicate<String> isStored = definition -> digest(definition).equals(offset.get(DEFINITION));
        if (keepsValues
                || isStored.test(version.definition())
                || (before == State.EQUAL && log.hasOnlyNewPartitions(name, isStored))) {
            state = before;
            takeProgress(offset);
        } else if (before == State.STALE || before == State.EQUAL) {
            state = State.STALE;
        }
    }

    void takeProgress(Map<String, ?> offset) {
        progress = new HashMap<>(offset);
        progress.keySet().removeAll(offset().keySet());
        progress.keySet().removeAll(Set.of(LaterReading.FIELD, NEXT_STATE));
    }

    /** Takes over the reading that an earlier task has left, and what the topic has missed since it began. */
    void continueReading(LaterReading left, Map<String, ?> offset) {
        reading = left;
        nextState = State.valueOf(String.valueOf(offset.get(NEXT_STATE)));
    }

    /** Returns the {@link #offset} with the {@link #reading}. */
    Map<String, ?> offsetWithReading() {
        if (reading == null) {
            return offset();
        }
        Map<String, Object> offset = reading.addTo(offset());
        offset.put(NEXT_STATE, nextState.name());
        return offset;
    }

    /** Returns a text that differs if the table's rows get other records. */
    String versionText() {
        return String.join(" ", identity, digest(version.definition()), values, columns, Long.toString(revision));
    }

    /** Returns whether each target tells all keys apart. With text keys, it may take 'a' and 'A' for the same. */
    boolean hasExactKeys() {
        return keyColumns().stream()
                .allMatch(key -> Set.of(ColumnType.Kind.WHOLE_NUMBER, ColumnType.Kind.UUID)
                        .contains(key.type().kind()));
    }

    /** Returns whether its load has yet to begin. That will see all changes that the log has told by then. */
    boolean awaitsLoad() {
        return state == State.UNLOADED && progress.isEmpty();
    }

    boolean hasIdentityOf(MirroredTable other) {
        return identity.equals(other.identity);
    }

    Map<String, ?> revisionOffset() {
        return Map.of(REVISION, revision);
    }

    /** Takes over from the {@link #revisionOffset} of the same version. */
    void continueRevision(Map<String, ?> offset) {
        revision = offset.get(REVISION) instanceof Number last ? last.longValue() : 0;
        records.factory().revise(revision);
    }

    Map<String, ?> offset() {
        return Map.of(
                STATE,
                state.name(),
                IDENTITY,
                identity,
                DEFINITION,
                digest(version.definition()),
                VALUES,
                values,
                COLUMNS,
                columns,
                REVISION,
                revision);
    }

    /** Returns readers for another thread. */
    RelationRecords newRecords() {
        RelationRecords other = RelationRecords.of(records.planner(), records.source(), described);
        other.factory().revise(revision);
        return other;
    }

    /** @param isFormer whether the catalog has lost this version */
    LoggedTable logged(boolean isFormer) {
        ScanPlanner planner = records.planner();
        RowReader keys = RelationRecords.of(planner, records.source(), UnaryOperator.identity())
                .reader();
        keys.begin(keyColumns());
        records.reader().begin(planner.relation().columns());
        return new LoggedTable(
                name,
                planner.relation(),
                records.reader(),
                keys,
                planner.config().feedsHistory ? this::formerReader : null,
                isFormer);
    }

    private RowReader formerReader(List<ResultColumn> formerColumns, Set<String> unchanged) {
        UnaryOperator<Schema> withUnchanged = rows -> {
            Schema defined = described.apply(rows);
            SchemaBuilder struct = SchemaBuilder.struct().name(rows.name());
            Optional.ofNullable(defined.parameters()).ifPresent(struct::parameters);
            for (Field field : rows.fields()) {
                struct.field(
                        field.name(),
                        (unchanged.contains(field.name()) ? defined.field(field.name()) : field).schema());
            }
            return struct.build();
        };
        RowReader reader = RelationRecords.of(records.planner(), records.source(), withUnchanged)
                .reader();
        reader.begin(formerColumns);
        return reader;
    }

    /** @throws ProblemException if the table's filter or mask fails for the row, and adds nothing then */
    void addRecords(LogEvent.Change change, Map<String, ?> offset, List<SourceRecord> batch) {
        RowMask mask = records.mask();
        Struct row = change.row();
        Struct kept = row != null && records.filter().keeps(row) ? mask.apply(row) : null;
        // The row's version before this one may have passed the filter.
        Struct deleted = kept == null && change.replaces() && row != null ? row : change.deleted();
        if (deleted != null) {
            batch.add(records.factory().ofTombstone(Mirror.LOG, offset, mask.apply(deleted)));
        }
        if (kept != null) {
            SourceRecord record = records.factory().ofRow(Mirror.LOG, offset, kept);
            if (change.replaces()) {
                record.headers().add(replaces);
            }
            batch.add(record);
        }
    }
}
