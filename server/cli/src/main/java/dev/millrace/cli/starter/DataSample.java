package dev.millrace.cli.starter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.TextTable;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.Table;
import dev.millrace.server.TerminalText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The columns and first rows of a file or table.
 *
 * @param table null for files, and for a database without tables
 * @param otherTables the other tables or indexes of the source
 */
public record DataSample(@Nullable String table, List<Column> columns, List<JsonNode> rows, List<String> otherTables) {

    private static final int CELL_CHARS_MAX = 40;

    /** The JDBC source gives this scale, or a larger one, to a column that declares no digits. */
    private static final int PADDED_SCALE_MIN = 18;

    private static final int LISTED_MAX = 10;
    private static final String TABLE_PREFIX = "source.";

    /**
     * Returns the sample of the first record's topic.
     *
     * @param topics all topics of the source, as far as it names them
     * @param described the descriptions of its tables, which know more than the first rows
     */
    public static DataSample of(List<SourceRecord> records, List<String> topics, List<Table> described) {
        String topic = Stream.concat(records.stream(), described.stream().map(Table::record))
                .map(record -> record.topic())
                .findFirst()
                .orElse("");
        Map<String, Column> columns = new LinkedHashMap<>();
        described.stream()
                .map(Table::record)
                .filter(table -> table.topic().equals(topic))
                .flatMap(table -> Column.allOf(table.valueSchema()).stream())
                .forEach(column -> columns.putIfAbsent(column.name(), column));
        List<JsonNode> rows = new ArrayList<>();
        for (SourceRecord record : records) {
            if (record.topic().equals(topic)) {
                rows.add(row(record, columns));
            }
        }
        return new DataSample(
                topic.startsWith(TABLE_PREFIX) ? table(topic) : null,
                List.copyOf(columns.values()),
                rows,
                topics.stream()
                        .filter(other -> !other.equals(topic) && other.startsWith(TABLE_PREFIX))
                        .map(DataSample::table)
                        .toList());
    }

    /** Returns the first tables of a source's topics, for a message. */
    public static String tables(List<String> topics) {
        return topics.isEmpty()
                ? "none"
                : topics.stream().limit(LISTED_MAX).map(DataSample::table).collect(Collectors.joining(", "))
                        + (topics.size() > LISTED_MAX ? " and " + (topics.size() - LISTED_MAX) + " more" : "");
    }

    private static String table(String topic) {
        return topic.substring(TABLE_PREFIX.length());
    }

    /** Returns a row, and adds its columns. */
    private static JsonNode row(SourceRecord record, Map<String, Column> columns) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        if (record.value() instanceof Struct struct) {
            Column.allOf(struct.schema()).forEach(column -> columns.putIfAbsent(column.name(), column));
            for (Field field : struct.schema().fields()) {
                row.set(field.name(), cell(field.schema(), struct.getWithoutDefault(field.name())));
            }
            return row;
        }
        JsonNode value = PlainValues.json(record.valueSchema(), record.value());
        (value.isObject() ? value : row.objectNode().set("value", value)).forEachEntry((name, cell) -> {
            columns.putIfAbsent(name, new Column(name, "json", List.of()));
            row.set(name, cell);
        });
        return row;
    }

    private static JsonNode cell(Schema schema, @Nullable Object value) {
        if (value instanceof BigDecimal decimal
                && decimal.scale() >= PADDED_SCALE_MIN
                && ConnectTypes.precision(schema) == 0) {
            BigDecimal stripped = decimal.stripTrailingZeros();
            return DecimalNode.valueOf(stripped.setScale(Math.max(0, stripped.scale())));
        }
        return PlainValues.decoded(schema, value);
    }

    /**
     * Returns the text form: a table of the columns, and the rows.
     *
     * @param width the rows of further columns go to further tables beyond it; 0 for no limit
     */
    public List<String> lines(int width) {
        List<String> lines = new ArrayList<>();
        if (table != null) {
            lines.addAll(List.of("Table " + table, ""));
        }
        if (!columns.isEmpty()) {
            lines.addAll(Column.lines(columns));
        }
        if (rows.isEmpty()) {
            lines.addAll(columns.isEmpty() ? List.of("No rows") : List.of("", "No rows"));
        } else {
            int from = 0;
            while (from < columns.size()) {
                int to = width > 0 ? from + 1 : columns.size();
                while (to < columns.size() && fits(cells(from, to + 1), width)) {
                    to++;
                }
                lines.add("");
                lines.addAll(cells(from, to));
                from = to;
            }
        }
        if (!otherTables.isEmpty()) {
            lines.addAll(List.of("", "Choose another table with --tables: " + String.join(", ", otherTables)));
        }
        return lines;
    }

    private List<String> cells(int from, int to) {
        List<String> names =
                columns.subList(from, to).stream().map(Column::name).toList();
        var cells = new TextTable(names);
        rows.forEach(row ->
                cells.add(names.stream().map(name -> text(row.path(name))).toList()));
        return cells.lines();
    }

    private static boolean fits(List<String> lines, int width) {
        return lines.stream().allMatch(line -> TerminalText.columns(line) <= width);
    }

    private static String text(JsonNode cell) {
        String text = cell.isNumber()
                ? cell.decimalValue().toPlainString()
                : cell.isContainerNode()
                        ? cell.toString()
                        : cell.isTextual() || cell.isBoolean() ? cell.asText() : "NULL";
        return text.codePointCount(0, text.length()) <= CELL_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, CELL_CHARS_MAX - 3)) + "...";
    }
}
