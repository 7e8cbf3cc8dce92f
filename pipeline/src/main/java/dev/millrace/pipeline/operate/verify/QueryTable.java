package dev.millrace.pipeline.operate.verify;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.connect.verify.TargetRow.Effect;
import dev.millrace.rows.connect.verify.TargetRow.Layout;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.topic.RowFormat;
import dev.millrace.streams.record.UnfitValueException;
import dev.millrace.streams.record.json.Documents;
import dev.millrace.streams.record.json.NotJsonException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Shows the records of a query's input or result as rows of text, with the query's columns and types. One thread. */
final class QueryTable {

    /** The column of a generated key, which equal rows need not share. */
    private static final String ID = "";

    final Table table;
    private final Deserializer<@Nullable Object[]> keys;
    private final Deserializer<@Nullable Object[]> values;
    private final Map<List<String>, Layout> layouts = new HashMap<>();

    QueryTable(Table table, RowFormat format) {
        this.table = table;
        this.keys = format.inputKeys(table).deserializer();
        this.values = format.inputRows(table).deserializer();
    }

    /** Returns a record's row. That of a changing table begins with the record's key, in columns such as {@code (id)}. */
    TargetRow row(Headers headers, byte @Nullable [] key, byte @Nullable [] value) {
        List<@Nullable String> texts = texts(keys, headers, table.changing() ? key : null);
        boolean hasId = headers.lastHeader(Mirror.KEYLESS) != null || headers.lastHeader(Mirror.ROW_ID) != null;
        Layout layout = layout(
                texts.size() == table.key().size()
                        ? table.key()
                        : Collections.nCopies(texts.size(), hasId ? ID : "key"));
        texts.addAll(texts(values, headers, value));
        Effect effect = value == null ? Effect.DELETES : table.changing() ? Effect.REPLACES : Effect.ADDS;
        return new TargetRow(
                layout,
                Arrays.copyOf(texts.toArray(String[]::new), layout.columns().size()),
                effect);
    }

    TargetRow withoutId(TargetRow row) {
        return row.layout().equals(layout(List.of(ID)))
                ? new TargetRow(
                        layout(List.of()), Arrays.copyOfRange(row.values(), 1, row.values().length), Effect.ADDS)
                : row;
    }

    private Layout layout(List<String> key) {
        return layouts.computeIfAbsent(key, absent -> {
            List<String> columns = new ArrayList<>();
            key.forEach(name -> columns.add("(" + name + ")"));
            table.columns().forEach(column -> columns.add(column.name()));
            return new Layout(table.topic(), columns, key.size());
        });
    }

    private List<@Nullable String> texts(
            Deserializer<@Nullable Object[]> reader, Headers headers, byte @Nullable [] bytes) {
        List<@Nullable String> texts = new ArrayList<>();
        try {
            @Nullable Object[] row = reader.deserialize(table.topic(), headers, bytes);
            Stream.ofNullable(row).flatMap(Arrays::stream).forEach(value -> texts.add(text(value)));
        } catch (UnfitValueException | NotJsonException e) {
            texts.add("unreadable"); // The query takes it for a bad row.
        }
        return texts;
    }

    /** A group shows the form of its first row, so 1.0 must equal 1.00, and -0 must equal 0. */
    private static @Nullable String text(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros().toPlainString();
        } else if (value instanceof byte[] || value instanceof List || value instanceof Map) {
            return Documents.textOf(value);
        }
        return value instanceof Number number && number.doubleValue() == 0 ? "0" : Objects.toString(value, null);
    }
}
