package dev.millrace.rows.connect.history;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.value.Numbers;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Turns rows and deletes into records without a key that have the {@link History#COLUMNS}. A sink creates tables and converts values for them as for any
 * appended record, and then passes them through a {@link Timeline}. One thread.
 */
public final class VersionRecords {
    private static final Struct NO_FIELDS = new Struct(SchemaBuilder.struct().build());
    private static final String KEY_COLUMN = "record_key";
    private static final String VALUE_COLUMN = "record_value";

    /** The header of the versions of a query's rows. */
    private static final String RESULT = "__history.result";

    private record Known(Schema key, Schema value, VersionLayout layout) {}

    private final InstantSource clock;
    private final VersionHashes hashes = new VersionHashes();
    /** The last layout of each topic's rows, and that of its deletes. */
    private final Map<String, Known> ofRows = new HashMap<>();

    private final Map<String, Known> ofDeletes = new HashMap<>();

    /** @param clock for records without a time */
    public VersionRecords(InstantSource clock) {
        this.clock = clock;
    }

    /** Takes a result of {@link #of(SinkRecord)}. */
    public static Timeline.Times timesOf(SinkRecord version) {
        if (version.headers().lastWithName(Mirror.TIME) != null) {
            return Timeline.Times.OF_SOURCE;
        }
        return version.headers().lastWithName(RESULT) != null ? Timeline.Times.OF_INPUT : Timeline.Times.OF_RECORDS;
    }

    /** Returns the columns with the key of a topic's last row. */
    public List<String> keyColumnsOf(String topic) {
        Known known = ofRows.get(topic);
        return known == null ? List.of() : known.layout.keyColumns;
    }

    /** Converts a row, a tombstone, or a description of a table. */
    public SinkRecord of(SinkRecord record) {
        try {
            Headers headers = record.headers().duplicate();
            Stream.of(
                            Mirror.KEYLESS,
                            Mirror.ROW_ID,
                            Mirror.ROW,
                            Mirror.EQUAL_ROWS,
                            Mirror.REPLACES,
                            Mirror.REKEYED,
                            KeyColumn.HEADER)
                    .forEach(headers::remove);
            if (ResultKey.isKeyOf(record) || Mirror.hasRowId(record)) {
                headers.addBoolean(RESULT, true);
            }
            TableDescription described = TableDescription.of(record);
            if (described != null) {
                headers.remove(TableDescription.HEADER)
                        .add(new TableDescription(schemaOf(described.columns()), List.of()).header());
            }
            Struct row = TableDescription.isAllOf(record) ? null : rowOf(record);
            return record.newRecord(
                    record.topic(),
                    record.kafkaPartition(),
                    null,
                    null,
                    row == null ? null : row.schema(),
                    row,
                    record.timestamp(),
                    headers);
        } catch (ValueException e) {
            throw refusal(record, e);
        }
    }

    /** Returns the history table for a table. */
    public static Table of(Table table) {
        SinkRecord record = table.record();
        try {
            return table.withRecord(record.newRecord(
                    record.topic(),
                    record.kafkaPartition(),
                    null,
                    null,
                    schemaOf(record.valueSchema()),
                    null,
                    null,
                    List.of()));
        } catch (ValueException e) {
            throw refusal(record, e);
        }
    }

    private static DataException refusal(SinkRecord record, ValueException reason) {
        return Code.BAD_ROW
                .of("a record of {} {}", Term.table(record.originalTopic()), reason.getMessage())
                .inside(DataException::new);
    }

    private static Schema schemaOf(@Nullable Schema rows) throws ValueException {
        return new VersionLayout(
                        NO_FIELDS.schema(),
                        rows != null && rows.type() == Schema.Type.STRUCT ? rows : NO_FIELDS.schema())
                .schema;
    }

    private Struct rowOf(SinkRecord record) throws ValueException {
        boolean hasKey = record.key() != null && !Mirror.isKeyless(record);
        boolean deletes = record.value() == null;
        SinkRecord withRow = Mirror.deletedRow(record).orElse(record);
        Struct key = hasKey
                ? structOf(
                        record.keySchema(), record.key(), Objects.requireNonNullElse(KeyColumn.of(record), KEY_COLUMN))
                : NO_FIELDS;
        Struct value = structOf(withRow.valueSchema(), withRow.value(), VALUE_COLUMN);
        Struct shownKey = deletes || Mirror.hasRowId(record) ? NO_FIELDS : key;
        VersionLayout layout =
                layoutOf(deletes ? ofDeletes : ofRows, record.originalTopic(), shownKey.schema(), value.schema());
        // A delete has no values, so no column can refuse it.
        Struct row = deletes
                ? new Struct(layout.schema).put(History.ROW_HASH, Version.DELETE)
                : layout.rowOf(shownKey, value)
                        .put(History.ROW_HASH, hasKey ? hashes.ofRow(value, layout.byName) : Version.KEYLESS);
        return row.put(History.FROM, History.timeOf(timeOf(record)))
                .put(History.KEY_HASH, hasKey ? hashes.ofKey(key) : hashes.ofAll(value, layout.byName));
    }

    private static VersionLayout layoutOf(Map<String, Known> layouts, String topic, Schema key, Schema value)
            throws ValueException {
        Known known = layouts.get(topic);
        if (known == null || !known.key.equals(key) || !known.value.equals(value)) {
            known = new Known(key, value, new VersionLayout(key, value));
            layouts.put(topic, known);
        }
        return known.layout;
    }

    private long timeOf(SinkRecord record) throws ValueException {
        String header = HeaderText.of(record, Mirror.TIME);
        return header != null
                ? Numbers.toInt64(header.substring(header.lastIndexOf('@') + 1))
                : TimeUnit.MILLISECONDS.toMicros(Objects.requireNonNullElseGet(record.timestamp(), clock::millis));
    }

    /** @param name of the field for a single value */
    private static Struct structOf(@Nullable Schema schema, @Nullable Object data, String name) throws ValueException {
        if (data == null) {
            return NO_FIELDS;
        } else if (data instanceof Struct struct && Fields.areIn(struct)) {
            return struct;
        } else if (schema != null) {
            return new Struct(SchemaBuilder.struct().field(name, schema).build()).put(name, data);
        }
        Map<String, Object> fields = new TreeMap<>();
        (data instanceof Map<?, ?> map ? map : Map.of(name, data))
                .forEach((field, value) -> fields.compute(String.valueOf(field), (same, none) -> value));
        SchemaBuilder inferred = SchemaBuilder.struct();
        fields.forEach((field, value) -> inferred.field(field, WiderTypes.holding(null, value)));
        return (Struct) Objects.requireNonNull(ConnectValues.toConnect(inferred.build(), fields));
    }
}
