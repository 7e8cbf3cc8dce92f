package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.row.RowFormat;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.row.Columns;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.Row;
import dev.millrace.connector.storage.store.local.FileOpener;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes a header and lines. A record with new fields adds columns, and begins a file with another header. */
public final class CsvSinkFormat implements SinkFormat {

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final byte[] NO_HEADER = {};

    private final CsvSinkConfig config;
    private final RowPrinter printer;
    private final Row row = new Row();

    public CsvSinkFormat(Map<String, String> settings, FileOpener opener) {
        this(settings, opener, warning -> warning.raise());
    }

    public CsvSinkFormat(Map<String, String> settings, FileOpener opener, Consumer<Problem> warnings) {
        config = new CsvSinkConfig(settings, opener);
        printer = new RowPrinter(config.rowFormat(), warnings);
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

    public RowFormat rowFormat() {
        return config.rowFormat();
    }

    public boolean hasHeader() {
        return config.hasHeader();
    }

    /** Returns the layout of a file that has this header. */
    public Layout layout(byte[] header, List<String> names) {
        return new Layout(header, names);
    }

    private final class Encoder implements RowEncoder {

        private final Columns known = new Columns();
        private FileLayout layout = new Layout(NO_HEADER, List.of());

        @Override
        public byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException {
            try {
                columns.read(record, known, row);
                byte[] text = printer.row(row);
                addColumns();
                return text;
            } catch (BadRowException e) {
                known.shrinkTo(layout.width());
                throw e;
            }
        }

        @Override
        public void describe(SinkRecord blank, RecordColumns columns) throws BadRowException {
            try {
                columns.read(blank, known, row);
                addColumns();
            } finally {
                known.shrinkTo(layout.width());
            }
        }

        private void addColumns() throws BadRowException {
            if (known.count() > layout.width()) {
                layout = new Layout(
                        config.hasHeader() ? printer.header(known) : NO_HEADER,
                        ColumnNames.of(known.names()).names());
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

    /** The columns of a file. */
    public final class Layout implements FileLayout {

        private final byte[] header;
        private final List<String> names;

        Layout(byte[] header, List<String> names) {
            this.header = header;
            this.names = names;
        }

        public List<String> names() {
            return names;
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
            return names.size();
        }

        @Override
        public byte[] padded(byte[] text, int cells) {
            return printer.padded(text, width() - cells);
        }
    }
}
