package dev.millrace.connector.jdbc.mysql.log;

import static java.util.Objects.requireNonNull;

import com.github.shyiko.mysql.binlog.GtidSet;
import com.github.shyiko.mysql.binlog.event.GtidEventData;
import com.github.shyiko.mysql.binlog.event.GtidTaggedEventData;
import com.github.shyiko.mysql.binlog.event.deserialization.GtidEventDataDeserializer;
import com.github.shyiko.mysql.binlog.event.deserialization.GtidTaggedEventDataDeserializer;
import com.github.shyiko.mysql.binlog.io.ByteArrayInputStream;
import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Turns the events of the binary log into those of a {@link ChangeLog}, and moves the position with each one that it returns. */
final class Transactions {

    /** Bounds a call whose time is over while it passes the events of other tables. */
    private static final int LATE_EVENTS_MAX = 1000;

    /** Flags of MariaDB's GTID event. */
    private static final int STANDALONE = 1;

    private static final int PREPARED_XA = 64;

    /** The events from one GTID to the next. */
    private static final class Transaction {
        final Set<TableName> touched = new HashSet<>();
        final Set<TableName> untold = new HashSet<>();

        /** The tables whose rows a definition may have changed. */
        final Set<TableName> redefined = new HashSet<>();

        @Nullable
        String gtid;

        long timeMicros;
        boolean hasBegun;

        /** Whether it has more than one statement, and ends with an event of its own. */
        boolean awaitsCommit;

        /** The id of an XA transaction, whose rows are logged before its outcome; empty until it is known. */
        @Nullable
        String xid;

        /** As {@link Position#row}. */
        long row;
    }

    private record OpenRows(TableMap map, Rows rows) {}

    private final EventStream events;
    private final Position position;
    private final FollowedTables tables;
    private final Queue<LogEvent> ready = new ArrayDeque<>();
    private final Map<Long, TableMap> maps = new HashMap<>();
    private final Map<String, Set<TableName>> prepared = new HashMap<>();
    private Transaction transaction = new Transaction();
    private @Nullable OpenRows open;
    private Place place = Place.NONE;
    private Place reached = Place.NONE;
    private long createdMs;
    private boolean hasWarned;
    private boolean hasWarnedOfPartialRows;

    Transactions(EventStream events, Position position, FollowedTables tables) {
        this.events = events;
        this.position = position;
        this.tables = tables;
    }

    /** Returns the place behind the last commit that was returned. */
    Place reached() {
        return reached;
    }

    long commitMicros() {
        return transaction.timeMicros;
    }

    void addOpenTo(@Nullable GtidSet gtids) {
        if (gtids != null && transaction.gtid != null) {
            gtids.add(transaction.gtid);
        }
    }

    @Nullable
    LogEvent next(long waitMs) throws SQLException, IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        for (int late = 0; ready.isEmpty() && late < LATE_EVENTS_MAX; ) {
            if (open != null) {
                readRow(open.map(), open.rows());
                continue;
            }
            long leftNanos = deadline - System.nanoTime();
            late += leftNanos < 0 ? 1 : 0;
            Event event = events.poll(leftNanos);
            if (event == null) {
                return null;
            }
            onEvent(event);
        }
        LogEvent next = ready.poll();
        if (next instanceof LogEvent.Commit) {
            advance();
        }
        return next;
    }

    private void advance() {
        addOpenTo(position.gtids);
        position.row = transaction.hasBegun ? 0 : position.row;
        position.start = place.isBefore(position.read) ? position.start : place.offset();
        noteRead();
        reached = place;
        tables.onReached(place);
        transaction = new Transaction();
    }

    private void noteRead() {
        if (position.read.isBefore(place)) {
            position.read = place;
            position.createdMs = createdMs;
        }
    }

    private void onEvent(Event event) throws IOException, SQLException {
        Bytes body = event.body();
        place = place.behind(event);
        switch (event.type()) {
            case Event.ROTATE -> onRotate(event.nextPlace());
            // The position stays before it, so that the next reader sees that the server has not crashed.
            case Event.STOP -> {}
            case Event.FORMAT -> onFormat(event);
            case Event.GTID, Event.ANONYMOUS_GTID -> {
                GtidEventData data =
                        new GtidEventDataDeserializer().deserialize(new ByteArrayInputStream(body.stream()));
                begin(event, data.getMySqlGtid().toString(), data.getImmediateCommitTimestamp());
            }
            case Event.TAGGED_GTID -> {
                GtidTaggedEventData data =
                        new GtidTaggedEventDataDeserializer().deserialize(new ByteArrayInputStream(body.stream()));
                begin(event, data.getMySqlGtid().toString(), data.getImmediateCommitTimestamp());
            }
            case Event.MARIADB_GTID -> {
                long sequence = body.littleEndian(8);
                begin(event, body.littleEndian(4) + "-" + event.serverId() + "-" + sequence, 0);
                int flags = body.integer(1);
                transaction.awaitsCommit = (flags & STANDALONE) == 0;
                transaction.xid = (flags & PREPARED_XA) == 0 ? null : "";
            }
            case Event.TABLE_MAP -> {
                TableMap map = TableMap.of(body, tables::folded);
                maps.put(map.id(), map);
            }
            case Event.QUERY, Event.COMPRESSED_QUERY -> onStatement(LoggedStatement.of(event), event);
            case Event.XID -> end();
            case Event.XA_PREPARE -> onPrepare(body.integer(1) != 0);
            default -> onOther(event);
        }
    }

    private void onRotate(Place next) throws SQLException {
        if (!next.file().equals(place.file()) && next.isBefore(place)) {
            throw new SQLRecoverableException("the binary log has been reset");
        }
        place = next;
        createdMs = 0;
    }

    /** A file that ends within a transaction was cut by a crash, which has rolled the transaction back. */
    private void onFormat(Event event) {
        createdMs = event.timeMs();
        transaction.gtid = null;
        if (position.row != 0 && !position.read.file().equals(place.file()) && position.read.isBefore(place)) {
            transaction.hasBegun = true;
            onUnknownChange("a transaction without an end");
        }
        end();
    }

    private void begin(Event event, String gtid, long timeMicros) {
        // The server may have passed over transactions before this one.
        tables.onReached(new Place(place.file(), place.offset() - event.size()));
        transaction.hasBegun = true;
        transaction.gtid = gtid;
        transaction.timeMicros = timeMicros == 0 ? event.timeMs() * 1000 : timeMicros;
    }

    private void onOther(Event event) throws IOException {
        if (Rows.areIn(event)) {
            onRows(new Rows(event));
        } else if (!event.changesNothing()) {
            onUnknownChange("an incident, or another event without rows (type " + event.type() + ")");
            endStatement();
        } else if (!transaction.hasBegun && createdMs != 0 && !place.equals(reached)) {
            end();
        }
    }

    private void onRows(Rows rows) {
        transaction.row = ((transaction.row >> 32) + 1) << 32;
        TableMap map = maps.get(rows.tableId);
        if (rows.endsStatement()) {
            maps.clear();
        }
        if (map == null) {
            if (rows.remainingBytes() > 0) {
                onUnknownChange("rows without a table");
            }
            return;
        }
        transaction.touched.add(map.table());
        if (transaction.xid == null) {
            if (rows.hidesCascades() && tables.cascades().parents().contains(map.table())) {
                tables.cascades()
                        .effects(map.table(), rows.changedColumns(map.formats()))
                        .forEach(this::onCascade);
            }
            open = new OpenRows(map, rows);
        }
    }

    private void onCascade(Cascades.Effect effect) {
        transaction.untold.add(effect.table());
        if (tables.changesTextKey(effect)) {
            ready.add(new LogEvent.Respelled(tables.among(Set.of(effect.table()))));
        }
    }

    /** The table may have got another description since the last row. */
    private void readRow(TableMap map, Rows rows) throws SQLException, IOException {
        RowDecoder decoder = tables.decoder(map);
        if (decoder == null || !decoder.canRead(rows)) {
            transaction.untold.add(map.table());
            if (decoder == null && tables.reportsMisfit(map.table())) {
                ready.add(new LogEvent.Altered());
            } else if (decoder != null && !hasWarnedOfPartialRows) {
                hasWarnedOfPartialRows = true;
                Code.NO_CHANGE_LOG.warn(
                        "A table is read again whenever the binary log has only parts of its rows, which has happened to {}; let the server and all sessions keep binlog_row_image = 'FULL', without PARTIAL_JSON",
                        decoder.subject());
            }
            open = null;
        } else if (rows.remainingBytes() == 0) {
            open = null;
        } else {
            LogEvent change = decoder.next(rows);
            if (++transaction.row > position.row) {
                position.row = transaction.row;
                noteRead();
                ready.add(change);
            }
        }
    }

    private void onStatement(LoggedStatement statement, Event event) {
        switch (statement.kind()) {
            case BEGIN -> transaction.awaitsCommit = true;
            case COMMIT -> {
                transaction.awaitsCommit = false;
                doubt(transaction.xid == null ? Set.of() : transaction.touched);
            }
            // The log keeps rows that were rolled back if the transaction has also done something that can't be.
            case ROLLBACK, ROLLBACK_TO_SAVEPOINT -> {
                transaction.awaitsCommit = statement.kind() != LoggedStatement.Kind.ROLLBACK;
                doubt(transaction.touched);
            }
            case XA_START -> {
                transaction.awaitsCommit = true;
                transaction.xid = "";
            }
            case XA_END -> transaction.xid = statement.subject();
            case XA_COMMIT -> doubt(Objects.requireNonNullElse(prepared.remove(statement.subject()), tables.all()));
            case XA_ROLLBACK -> prepared.remove(statement.subject());
            case TRUNCATE -> onTruncate(Set.of(tables.folded(statement.table())), event);
            case CREATE_TABLE -> onDefinition(statement, tables.folded(statement.table())::equals);
            case KEEPS_ROWS, KEEPS_VALUES, NEW_PARTITION -> ready.add(new LogEvent.Altered());
            case DEFINITION -> onDefinition(statement, statement.mayName());
            case CREATE_FROM_QUERY -> {
                onDefinition(statement, table -> true);
                transaction.untold.addAll(transaction.redefined);
            }
            case WRITE ->
                onUnknownChange("a statement in place of its rows; let all sessions keep binlog_format = 'ROW'");
            case HARMLESS -> {}
        }
        endStatement();
    }

    private void onTruncate(Set<TableName> table, Event event) {
        if (event.usesTemporaryTable()) {
            doubt(table);
        } else if (!tables.among(table).isEmpty()) {
            ready.add(new LogEvent.Truncate(tables.among(table)));
        }
    }

    private void onDefinition(LoggedStatement statement, Predicate<TableName> isNamed) {
        transaction.redefined.addAll(tables.onDefinition(statement, isNamed));
        ready.add(new LogEvent.Altered());
    }

    private void onPrepare(boolean commits) {
        if (commits) {
            doubt(transaction.touched);
        } else {
            transaction.touched.addAll(transaction.untold);
            prepared.put(requireNonNull(transaction.xid), transaction.touched);
        }
        end();
    }

    private void onUnknownChange(String thing) {
        if (!hasWarned) {
            Code.NO_CHANGE_LOG.warn("All tables are read again, since the binary log has {}", thing);
        }
        hasWarned = true;
        transaction.untold.addAll(tables.all());
    }

    private void doubt(Set<TableName> changed) {
        transaction.untold.addAll(tables.withCascades(changed));
    }

    private void endStatement() {
        if (!transaction.awaitsCommit) {
            end();
        }
    }

    private void end() {
        transaction.redefined.removeAll(transaction.untold);
        report(transaction.untold, true);
        report(transaction.redefined, false);
        ready.add(new LogEvent.Commit(transaction.timeMicros / 1000, true));
    }

    private void report(Set<TableName> changed, boolean skipsChanges) {
        List<TableName> untold = tables.among(changed);
        if (!untold.isEmpty()) {
            ready.add(new LogEvent.Untold(untold, skipsChanges));
        }
    }
}
