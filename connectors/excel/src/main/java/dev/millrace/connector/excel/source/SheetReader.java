package dev.millrace.connector.excel.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.excel.config.ExcelConfig;
import dev.millrace.connector.excel.table.Column;
import dev.millrace.connector.excel.table.SheetTable;
import dev.millrace.connector.excel.workbook.SheetRow;
import dev.millrace.connector.excel.workbook.SheetRows;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Sends the rows of a sheet that follow an offset. One use. */
final class SheetReader {

    private static final int BATCH_ROWS_MAX = 2_000;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    final SheetRecords records;

    private final ExcelConfig config;
    private final SheetTable table;
    private final Consumer<List<SourceEvent>> output;
    private final SheetKeys keys;
    private final CRC32C checksum = new CRC32C();
    private final List<SourceRecord> batch = new ArrayList<>();

    private SheetOffset offset;
    private long batchBytes;

    SheetReader(ExcelConfig config, SheetTable table, Consumer<List<SourceEvent>> output) {
        this.config = config;
        this.table = table;
        this.output = output;
        this.keys = new SheetKeys(table, config.key());
        this.records = new SheetRecords(config, table);
        this.offset = new SheetOffset(0, 0, records.place, table.headerEnd());
    }

    /**
     * Returns the offset of the last row.
     *
     * @param last null if the sheet is new
     */
    SheetOffset read(SheetRows rows, @Nullable SheetOffset last) {
        if (last != null) {
            passRowsUpTo(last, rows);
        } else if (table.rowCount() == 0 && config.definesEmptyTables()) {
            batch.add(records.ofEmptyTable(offset));
        }
        try {
            for (SheetRow row = next(rows); row != null; row = next(rows)) {
                SourceRecord record = records.of(row, offset);
                if (record != null) {
                    batch.add(record);
                }
                if (batch.size() >= BATCH_ROWS_MAX || batchBytes >= BATCH_BYTES_MAX) {
                    send();
                }
            }
        } finally {
            send(); // The rows above a bad one arrive too.
        }
        keys.warnOfRepeat(records.place);
        return offset;
    }

    private void passRowsUpTo(SheetOffset last, SheetRows rows) {
        boolean hasMore = true;
        while (hasMore && offset.rows < last.rows) {
            hasMore = next(rows) != null;
        }
        if (!offset.equals(last)) {
            throw Code.STALE_OFFSETS.error(
                    "{}: rows have changed since they were read; set {mirror:} to follow such changes, or {start-again}",
                    records.place);
        }
    }

    /** Moves the offset behind the next row of the table. Its checksum ignores empty cells and the positions of rows and columns. */
    private @Nullable SheetRow next(SheetRows rows) {
        SheetRow row = rows.next();
        while (row != null && row.number() <= table.headerEnd()) {
            row = rows.next();
        }
        if (row != null) {
            for (Column column : table.columns()) {
                Object value = row.get(column.index);
                if (!SheetRow.isBlank(value)) {
                    byte[] bytes = (column.name + '\0' + value + '\0').getBytes(UTF_8);
                    checksum.update(bytes);
                    batchBytes += bytes.length;
                }
            }
            checksum.update('\n');
            keys.add(row);
            offset = new SheetOffset(offset.rows + 1, checksum.getValue(), records.place, row.number());
        }
        return row;
    }

    private void send() {
        if (!batch.isEmpty()) {
            List<SourceRecord> full = List.copyOf(batch);
            batch.clear();
            output.accept(SourceEvent.ofRows(full));
        }
        batchBytes = 0;
    }
}
