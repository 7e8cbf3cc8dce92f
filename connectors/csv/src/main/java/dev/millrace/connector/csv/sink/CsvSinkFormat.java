package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.row.Columns;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.RecordException;
import dev.millrace.connector.storage.sink.row.Row;
import dev.millrace.connector.storage.store.local.FileOpener;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a header and lines. A record with new fields adds columns, and begins a file with another header. */
public final class CsvSinkFormat implements SinkFormat {

    private static final Logger LOG = LoggerFactory.getLogger(CsvSinkFormat.class);
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final byte[] NO_HEADER = {};

    private final CsvSinkConfig config;
    private final RowPrinter printer;
    private final Row row = new Row();

    public CsvSinkFormat(Map<String, String> settings, FileOpener opener) {
        config = new CsvSinkConfig(settings, opener);
        printer = new RowPrinter(config.rowFormat(), LOG::warn);
    }

    @Override
    public SinkConfig config() {
        return config.files();
    }

    @Override
    public RowEncoder newEncoder(boolean isTable) {
        return new Encoder();
    }

    @Override
    public boolean hasColumnsPerFile() {
        return true;
    }

    private final class Encoder implements RowEncoder {

        private final Columns known = new Columns();
        private FileLayout layout = new Layout(NO_HEADER, 0);

        @Override
        public byte[] encode(SinkRecord record, RecordColumns columns) throws RecordException {
            try {
                columns.read(record, known, row);
                byte[] text = printer.row(row);
                addColumns();
                return text;
            } catch (RecordException e) {
                known.shrinkTo(layout.width());
                throw e;
            }
        }

        @Override
        public void describe(SinkRecord blank, RecordColumns columns) throws RecordException {
            try {
                columns.read(blank, known, row);
                addColumns();
            } finally {
                known.shrinkTo(layout.width());
            }
        }

        private void addColumns() throws RecordException {
            if (known.count() > layout.width()) {
                layout = new Layout(config.hasHeader() ? printer.header(known) : NO_HEADER, known.count());
            }
        }

        @Override
        public FileLayout layout() {
            return layout;
        }

        @Override
        public long heldBytes() {
            return known.bytes();
        }
    }

    private final class Layout implements FileLayout {

        private final byte[] header;
        private final int width;

        Layout(byte[] header, int width) {
            this.header = header;
            this.width = width;
        }

        @Override
        public RowWriter open(OutputStream out) throws IOException {
            if (config.writesByteOrderMark()) {
                out.write(BYTE_ORDER_MARK.getBytes(config.rowFormat().charset()));
            }
            out.write(header);
            return out::write;
        }

        @Override
        public int width() {
            return width;
        }

        @Override
        public byte[] padded(byte[] text, int cells) {
            return printer.padded(text, width - cells);
        }
    }
}
