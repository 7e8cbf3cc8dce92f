package dev.millrace.connector.jdbc.source.record;

import dev.millrace.connector.jdbc.source.config.TopicNames;
import dev.millrace.connector.jdbc.source.scan.ScannedRow;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Makes the records of one table or query, with their keys and headers. Reading thread only. */
public final class RecordFactory {

    /** Enough for a first record in each partition. */
    private static final int FIRST_RECORDS = 1_000;

    private final TopicNames.Topic topic;
    private final List<String> key;
    private final @Nullable Header keyColumn;
    private final RecordKeys keys;
    private final RecordKeys deletedKeys;
    private final @Nullable Supplier<Schema> declared;
    private long count;
    private @Nullable Header revision;

    /**
     * @param declared the schema of rows that fit their columns. If it is set, the first records with another schema, as for the
     *     decimal NaN, have the table's definition: a sink would create the table for their types
     */
    public RecordFactory(TopicNames.Topic topic, List<String> key, @Nullable Supplier<Schema> declared) {
        this.topic = topic;
        this.key = key;
        this.keyColumn = key.size() == 1 ? KeyColumn.header(key.get(0)) : null;
        this.keys = new RecordKeys(key);
        this.deletedKeys = new RecordKeys(key);
        this.declared = declared;
    }

    public String topic() {
        return topic.name();
    }

    /** Sets the {@link Mirror#REVISION} of later rows; 0 for none. */
    public void revise(long number) {
        revision = number == 0
                ? null
                : new ConnectHeaders().addLong(Mirror.REVISION, number).lastWithName(Mirror.REVISION);
    }

    public boolean hasKeys() {
        return !key.isEmpty();
    }

    public boolean hasMadeRows() {
        return count > 0;
    }

    public SourceRecord ofRow(Map<String, String> partition, Map<String, ?> offset, Struct row) {
        SchemaAndValue rowKey = keys.of(row);
        SourceRecord record =
                new SourceRecord(partition, offset, topic.name(), rowKey.schema(), rowKey.value(), row.schema(), row);
        named(record);
        if (revision != null) {
            record.headers().add(revision);
        }
        if (count++ < FIRST_RECORDS && declared != null && !declared.get().equals(row.schema())) {
            record.headers().add(new TableDescription(declared.get(), key).header());
        }
        return record;
    }

    /** @param offsets returns the offset after a row; the worker's thread may call it */
    List<SourceRecord> ofRows(
            Map<String, String> partition, IntFunction<Map<String, ?>> offsets, List<ScannedRow> rows) {
        SourceRecord first = ofRow(partition, offsets.apply(0), rows.get(0).value());
        SchemaAndRows batch = ScannedRow.batchOf(rows);
        if (batch != null && first.headers().lastWithName(TableDescription.HEADER) == null) {
            count += rows.size() - 1;
            return new ColumnarSourceRecords(
                    first, hasKeys() ? keysOf(batch, first.keySchema()) : null, batch, offsets);
        }
        List<SourceRecord> singles = new ArrayList<>(List.of(first));
        for (int row = 1; row < rows.size(); row++) {
            singles.add(ofRow(partition, offsets.apply(row), rows.get(row).value()));
        }
        return singles;
    }

    private SchemaAndRows keysOf(SchemaAndRows batch, Schema keySchema) {
        Schema fields = batch.schema().schema();
        return new SchemaAndRows(
                Objects.requireNonNull(BatchSchema.of(keySchema)),
                batch.rows()
                        .select(key.stream().mapToInt(name -> fields.field(name).index())));
    }

    /** @param deleted has the key's columns */
    public SourceRecord ofTombstone(Map<String, String> partition, Map<String, ?> offset, Struct deleted) {
        SchemaAndValue rowKey = deletedKeys.of(deleted);
        return named(new SourceRecord(partition, offset, topic.name(), rowKey.schema(), rowKey.value(), null, null));
    }

    /** Returns the record that stands for an empty table. */
    public SourceRecord ofDefinition(Map<String, String> partition, Map<String, ?> offset, Schema columns) {
        return named(
                new TableDescription(columns, key).toRecord(partition, offset, topic.name(), keys.schemaFor(columns)));
    }

    public Table describe(Schema columns) {
        Table table = new Table(topic.name(), keys.schemaFor(columns), columns);
        named(table.record());
        return table;
    }

    /** Adds the names that the record's key and topic don't tell. */
    private <R extends ConnectRecord<R>> R named(R record) {
        if (keyColumn != null) {
            record.headers().add(keyColumn);
        }
        if (topic.table() != null) {
            record.headers().add(topic.table());
        }
        return record;
    }
}
