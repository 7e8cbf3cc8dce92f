package dev.millrace.pipeline.sql;

import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.stored.StoredRows;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Two changing tables of whole numbers, for queries that run in {@link QueryTasks}. */
final class OrdersAndStores implements Catalog, RowFormat {
    private static final Serde<Object[]> ROWS = Serdes.serdeFrom(
            (topic, row) -> row == null ? null : StoredRows.toBytes(row),
            (topic, bytes) -> bytes == null ? null : StoredRows.read(bytes, 0));

    static void put(QueryTasks tasks, String table, Object... row) {
        byte[] key = StoredRows.toBytes(new Object[] {row[0]});
        var record = new ConsumerRecord<>(
                table,
                0,
                0,
                1,
                TimestampType.CREATE_TIME,
                0,
                0,
                key,
                StoredRows.toBytes(row),
                new RecordHeaders(),
                Optional.empty());
        tasks.process(new TopicPartition(table, 0), List.of(record));
    }

    @Override
    public List<String> names() {
        return List.of("orders", "stores");
    }

    @Override
    public Table table(String name) {
        List<Column> columns = (name.equals("orders")
                        ? Stream.of("id", "store", "customer", "cents")
                        : Stream.of("id", "fee"))
                .map(column -> new Column(column, Functions.type("bigint")))
                .toList();
        return names().contains(name) ? new Table(name, name, columns, List.of("id"), true) : null;
    }

    @Override
    public Serde<Object[]> inputKeys(Table table) {
        return ROWS;
    }

    /** A plan reads only the columns that it needs. */
    @Override
    public Serde<Object[]> inputRows(Table table) {
        int[] needed = table.columns().stream()
                .mapToInt(table(table.name()).columns()::indexOf)
                .toArray();
        return Serdes.serdeFrom(ROWS.serializer(), (topic, bytes) -> Rows.select(StoredRows.read(bytes, 0), needed));
    }

    @Override
    public Serde<Object[]> resultKeys(Table result) {
        return ROWS;
    }

    @Override
    public Serde<Object[]> resultRows(Table result) {
        return ROWS;
    }
}
