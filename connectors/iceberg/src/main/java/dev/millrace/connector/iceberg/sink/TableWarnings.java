package dev.millrace.connector.iceberg.sink;

import dev.millrace.connector.iceberg.type.Columns;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.FirstWarnings;
import dev.millrace.rows.contract.problem.Term;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/** Warns of rows that a table takes although its readers may expect others. One thread. */
final class TableWarnings {

    private final String table;
    private final FirstWarnings raised = new FirstWarnings();

    TableWarnings(String table) {
        this.table = table;
    }

    /** Call it when a sink begins a topic whose records have keys. */
    void onUpsertsInto(TableState state, String sink) {
        for (Feed other : state.feeds()) {
            if (!other.sink().equals(sink) && !state.key().isEmpty()) {
                raised.raiseOnce(
                        other.sink(),
                        () -> Code.TABLE_MISMATCH.of(
                                "Table {} has rows of the sink {}, and new rows replace those with the same key; choose another with {iceberg.table}, or set {iceberg.existing.rows=keep}.",
                                table,
                                other.sink()));
            }
        }
    }

    void onConvertedRows(Columns columns) {
        for (NestedField column : columns.fields()) {
            NestedField old = columns.former().get(column.fieldId());
            if (old != null && column.type() instanceof Types.StringType) {
                Code.TABLE_MISMATCH.warn(
                        "Column {} of table {} is text now, since new values don't fit the type {}. Its earlier values may be spelled otherwise than in their source.",
                        Term.column(column.name()),
                        table,
                        old.type());
            }
        }
    }

    void onErasedValues(List<NestedField> columns, String tag, Duration time) {
        raised.raiseOnce(
                tag,
                () -> Code.TABLE_MISMATCH.of(
                        "Updated rows of table {} lose their values in the columns {}, which the records lack; send whole rows, or drop those columns. The tag {} keeps the rows from before the first such update for {} days.",
                        table,
                        columns.stream().map(NestedField::name).toList(),
                        tag,
                        time.toDays()));
    }

    void onCommit(BaseTable version, RecordMapper mapper) {
        for (PartitionField field : version.spec().fields()) {
            if (!field.transform().isVoid()
                    && mapper.lacks(field.sourceId())
                    && version.schema().findField(field.sourceId()).writeDefault() == null) {
                raised.raiseOnce(
                        field.sourceId(),
                        () -> Code.TABLE_MISMATCH.of(
                                "The new rows of table {} lack its partition's column {}, so they all get the null partition; if the source has renamed it, put the new name in {iceberg.partition}.",
                                table,
                                Term.column(version.schema().findColumnName(field.sourceId()))));
            }
        }
        Set<Integer> identifiers = version.schema().identifierFieldIds();
        Set<Integer> key = mapper.key().stream()
                .map(mapper.columns()::placeOf)
                .filter(place -> place >= 0)
                .map(place -> mapper.columns().fields().get(place).fieldId())
                .collect(Collectors.toSet());
        if (!identifiers.isEmpty() && !key.isEmpty() && !identifiers.equals(key)) {
            raised.raiseOnce(
                    identifiers,
                    () -> Code.TABLE_MISMATCH.of(
                            "The rows of table {} have the key {}, but readers take its identifier fields {} for that; make them equal.",
                            table,
                            mapper.key(),
                            version.schema().identifierFieldNames()));
        }
    }
}
