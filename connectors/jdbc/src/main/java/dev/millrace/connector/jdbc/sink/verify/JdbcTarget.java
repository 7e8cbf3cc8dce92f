package dev.millrace.connector.jdbc.sink.verify;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.offset.KeyLogs;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.ExpectedRows;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.PrimaryKey;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.TableScan;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.write.ForeignValues;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.connect.verify.Retirement;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.Code;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Gives verification and repair access to the tables of a sink. It connects to the database only when a method first needs the connection. */
public final class JdbcTarget implements SinkTarget {

    private interface Work<T> {
        T with(Connected connected) throws RowException;
    }

    private record Connected(Database database, ExpectedRows rows) {}

    /**
     * How long a scan may keep starting over. A scan starts over if the sink commits just as the scan begins, since it is then unknown whether the scan sees
     * the rows from before or after that commit. Once this time is up, the scan reads the rows anyway, and returns no offsets for them.
     */
    private static final long RETRY_NS_MAX = 10_000_000_000L;

    private final JdbcSinkConfig config;
    private final String address;
    private @Nullable Database database;
    private @Nullable Connected connected;

    public JdbcTarget(Map<String, String> settings) {
        this.config = new JdbcSinkConfig(settings);
        this.address = config.dialect().shown(config.connection().url());
    }

    /**
     * Returns the last part of the JDBC URL, which names the database. Two sinks that may write to the same tables must get equal addresses. So the host is
     * left out, since the two sinks may reach the same server under different host names.
     */
    @Override
    public String address() {
        return "jdbc:" + address.substring(Math.max(address.lastIndexOf('/'), address.lastIndexOf(':')) + 1);
    }

    @Override
    public String identity() {
        return query(config.dialect().engine()::databaseId);
    }

    @Override
    public String table(SinkRecord record) {
        return call(open -> open.rows().table(record));
    }

    @Override
    public @Nullable TargetRow expect(SinkRecord record) {
        if (config.rowRules().action() == SinkRow.Action.UPDATE) {
            throw Code.INVALID_SETTING.error(
                    "with {insert.mode=update}, the sink does not decide which rows its tables have");
        }
        return TableDescription.isAllOf(record) || call(open -> open.rows().deletesNothing(record))
                ? null
                : call(open -> open.rows().of(KeylessRows.withoutKey(record)));
    }

    @Override
    public boolean needsTopics() {
        return config.rowRules().primaryKey().mode() == PrimaryKey.Mode.KAFKA;
    }

    @Override
    public boolean keepsOtherColumns() {
        return true;
    }

    @Override
    public void read(String table, Consumer<TargetRow> rows) {
        read(table, rows, Map::of);
    }

    @Override
    public Map<TopicPartition, Long> readAtOffsets(String table, Consumer<TargetRow> rows) {
        var stored = new SinkOffsets(call(Connected::database), config);
        return read(table, rows, config.exactlyOnce() && call(open -> stored.findTable()) ? stored::written : Map::of);
    }

    /**
     * Reads a table, and returns the stored offsets that its rows correspond to. The result is empty if those offsets are unknown. That happens if the offsets
     * changed at each attempt to begin the scan, or if they changed during a scan that reads the rows with several queries.
     */
    private Map<TopicPartition, Long> read(
            String table, Consumer<TargetRow> rows, Supplier<Map<TopicPartition, Long>> offsets) {
        Target target = call(Connected::rows).target(table);
        if (target == null) {
            return Map.of();
        }
        var layout = new TargetRow.Layout(table, target.names(), target.keys());
        long giveUpNs = System.nanoTime() + RETRY_NS_MAX;
        return call(open -> {
            TargetRow.Effect effect = open.rows().effect(target.keys());
            while (true) {
                try (var scan =
                        new TableScan(open.database(), target, open.rows().tables(), false)) {
                    Map<TopicPartition, Long> before = offsets.get();
                    var page = scan.first();
                    boolean isOneState = scan.isOneState();
                    boolean isKnown = before.equals(offsets.get());
                    if (isKnown || System.nanoTime() - giveUpNs > 0) {
                        for (; !page.isEmpty(); page = scan.next()) {
                            page.forEach(row -> rows.accept(new TargetRow(layout, scan.texts(row), effect)));
                        }
                        return isKnown && (isOneState || before.equals(offsets.get())) ? before : Map.of();
                    }
                }
            }
        });
    }

    @Override
    public @Nullable String reasonToKeep(TargetRow row) {
        return call(open -> Optional.ofNullable(open.rows().target(row.layout().table()))
                        .flatMap(target -> new ForeignValues(open.database(), target.table())
                                .find(open.rows().foreignColumns(target))))
                .orElse(null);
    }

    @Override
    public Optional<Archive> archiveOf(String table, String topic) {
        return call(open -> {
            Target target = open.rows().target(table);
            DescribedTables own = TargetCheck.described(config, open.database());
            if (target == null
                    || new ForeignValues(open.database(), target.table())
                            .find(List.of())
                            .isPresent()) {
                return Optional.empty();
            }
            return own.archiveOf(target.table(), topic)
                    .map(old -> new Archive(old.toString(), () -> copy(target.table(), old)));
        });
    }

    /** Copies a table's rows to a new table. The table is copied rather than renamed, because its views and grants would follow a renamed table. */
    private void copy(TableName from, TableName to) {
        String sql = "CREATE TABLE " + config.dialect().quote(to) + " AS SELECT * FROM "
                + config.dialect().quote(from);
        call(open -> {
            open.database().defineAll(handle -> Engine.execute(handle, sql));
            return true;
        });
    }

    @Override
    public @Nullable Retirement retire(String topic) {
        return call(open -> {
                    if (config.exactlyOnce()) {
                        new SinkOffsets(open.database(), config).createTable();
                    }
                    TargetCheck.described(config, open.database())
                            .stagingTables()
                            .settle(table -> true);
                    return TargetCheck.rowsToReplace(config, open.database())
                            .map(rows -> rows.begin(topic, open.rows()));
                })
                .orElse(null);
    }

    @Override
    public boolean isReplacing(String topic) {
        return call(open -> TargetCheck.rowsToReplace(config, open.database())
                .filter(rows -> rows.read().containsKey(topic))
                .isPresent());
    }

    @Override
    public boolean hasRetiredAll(String topic) {
        return isReplacing(topic);
    }

    @Override
    public boolean hasUnretiredRows(String table) {
        Target target = call(Connected::rows).target(table);
        return target != null
                && call(open -> TargetCheck.rowsToReplace(config, open.database())
                                .map(rows -> rows.hasOthers(target.definition())))
                        .orElseGet(() -> SinkTarget.super.hasUnretiredRows(table));
    }

    @Override
    public TargetRepair repair() {
        return repair(handle -> {});
    }

    /** @param guard runs first in each transaction */
    TargetRepair repair(HandleConsumer<SQLException> guard) {
        return call(open -> new JdbcRepair(
                open.database(), config, open.rows(), TargetCheck.tables(config, open.database()), guard));
    }

    @Override
    public List<FormerRows> formerRows() {
        KeyLogs logs = keyLogs();
        if (logs == null) {
            return List.of();
        }
        return call(open -> {
            var byTable = logs.own(KeyLogs.Log::isSealed).stream()
                    .collect(Collectors.groupingBy(log -> List.of(
                            log.origin().topic(),
                            log.origin().topicId(),
                            log.origin().table(),
                            log.origin().key())));
            return byTable.values().stream()
                    .<FormerRows>map(former -> new JdbcFormerRows(this, logs, former))
                    .toList();
        });
    }

    @Override
    public void noteInput(Set<String> topicIds, long checksum) {
        Optional.ofNullable(keyLogs()).ifPresent(logs -> logs.noteInput(topicIds, checksum));
    }

    public void writeFreshness(Map<String, Long> asOfMs, Set<String> connectors) {
        if (config.writesFreshness() && config.exactlyOnce()) {
            var figures = new TargetFigures();
            figures.setFreshness(asOfMs);
            figures.setConnectors(connectors);
            Database open = call(Connected::database);
            var offsets = new SinkOffsets(open, config);
            open.attempt("the freshness of the tables can't be written: ", () -> {
                if (offsets.findTable()) {
                    new FreshnessTable(open, config, offsets)
                            .update(TableReports.tablesOf(open, asOfMs.keySet()), figures, 0);
                }
            });
        }
    }

    private @Nullable KeyLogs keyLogs() {
        var offsets = new SinkOffsets(call(Connected::database), config);
        return call(open -> offsets.findTable()) ? offsets.keyLogs() : null;
    }

    void readKeys(KeyLogs.Origin origin, Consumer<TargetRow> keys) {
        read(call(Connected::rows).keysOf(new TableName(origin.table()), origin.key()), keys);
    }

    <T> T query(HandleCallback<T, SQLException> work) {
        return call(open -> open.database().call(work));
    }

    private <T> T call(Work<T> work) {
        if (database == null) {
            database = Database.connect(config.connection().forCheck());
        }
        Database open = database;
        try {
            if (connected == null) {
                connected = new Connected(
                        open, new ExpectedRows(open, config.rowRules(), TargetCheck.tables(config, open)));
            }
            return work.with(connected);
        } catch (RowException e) {
            throw new DataException(e.reason(), e);
        } catch (JdbiException e) {
            throw open.failed("the database can't be read: ", e);
        }
    }

    @Override
    public void close() {
        if (database != null) {
            database.close();
        }
    }
}
