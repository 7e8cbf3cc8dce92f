package dev.millrace.connector.iceberg.sink;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.RowHashes;
import dev.millrace.rows.connect.verify.TargetRepair;
import dev.millrace.rows.connect.verify.TargetRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.connect.sink.SinkRecord;

/** Changes each table in one snapshot, unless it has very many rows to remove. */
final class IcebergRepair implements TargetRepair {

    private static final int REFUSALS_MAX = 5;

    private final Map<String, RowHashes> removedRows = new HashMap<>();
    private final Map<String, RowHashes> removedKeys = new HashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private final SinkTables tables;
    private final Function<SinkTable, RowTexts> texts;
    private long removals;

    IcebergRepair(SinkTables tables, Function<SinkTable, RowTexts> texts) {
        this.tables = tables;
        this.texts = texts;
    }

    @Override
    public void remove(TargetRow row) {
        boolean isByKey = row.layout().keys() > 0;
        (isByKey ? removedKeys : removedRows)
                .computeIfAbsent(row.layout().table(), first -> isByKey ? RowHashes.ofKeys() : RowHashes.ofRows())
                .add(row);
        if (++removals % RowHashes.BATCH_MAX == 0) {
            finish();
        }
    }

    @Override
    public void add(SinkRecord record) {
        try {
            tables.of(record).write(record, false);
        } catch (ValueException e) {
            if (refusals.size() < REFUSALS_MAX) {
                refusals.add(record.topic() + ": " + e.getMessage());
            }
        } catch (IOException | RuntimeException e) {
            throw tables.explain(e);
        }
    }

    @Override
    public List<String> finish() {
        for (SinkTable table : tables.loaded()) {
            RowHashes rows = Objects.requireNonNullElseGet(removedRows.remove(table.stored.name()), RowHashes::ofRows);
            RowHashes keys = Objects.requireNonNullElseGet(removedKeys.remove(table.stored.name()), RowHashes::ofKeys);
            if (table.hasChanges() || (table.exists() && !(rows.isEmpty() && keys.isEmpty()))) {
                try {
                    commit(table, rows, keys);
                } catch (IOException | RuntimeException e) {
                    throw tables.explain(e);
                }
            }
        }
        return refusals;
    }

    private void commit(SinkTable table, RowHashes rows, RowHashes keys) throws IOException {
        table.finishFiles();
        table.commit(contents -> contents.scan(values -> {
            TargetRow row = texts.apply(table).of(contents.columns(), values);
            return keys.take(row) || rows.take(row);
        }));
    }

    @Override
    public void close() {
        tables.loaded().forEach(SinkTable::close);
    }
}
