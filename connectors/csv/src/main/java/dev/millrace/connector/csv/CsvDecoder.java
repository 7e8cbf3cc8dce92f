package dev.millrace.connector.csv;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.sink.CsvSinkFormat;
import dev.millrace.connector.csv.sink.CsvSinkFormat.Layout;
import dev.millrace.connector.csv.sink.row.RowFormat;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.connector.csv.source.row.RowParser;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.verify.RowDecoder;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Cells;
import dev.millrace.rows.connect.JsonWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the sink's rows with the source's parser. */
final class CsvDecoder implements RowDecoder {
    private static final int BUFFER_BYTES = 256 << 10;

    /** A character has up to three bytes. */
    private static final int ROW_BYTES_MAX = 3 * JsonWriter.LENGTH_MAX;

    private final CsvSinkFormat sink;
    private final RowFormat format;
    private final CsvDialect dialect;
    private final RowParser parser;
    private final RowPrinter printer;
    private final int lineEndBytes;

    CsvDecoder(CsvSinkFormat sink) {
        this.sink = sink;
        format = sink.rowFormat();
        dialect = new CsvDialect(
                format.separator(),
                format.quote(),
                CsvDialect.NONE,
                format.charset(),
                format.nullText().isEmpty()
                        ? CsvDialect.NullIndicator.EMPTY_SEPARATORS
                        : CsvDialect.NullIndicator.NEITHER,
                format.keepsFormulas() ? Set.of() : Set.of(CsvDialect.Leniency.RESTORE_FORMULAS));
        parser = new RowParser(dialect);
        printer = new RowPrinter(format, warning -> {});
        lineEndBytes = line("").length;
    }

    private byte[] line(String text) {
        return (text + format.lineEnd()).getBytes(format.charset());
    }

    @Override
    public Cells cells(byte[] row, FileLayout layout) throws ValueException {
        try {
            return named(
                    parser.parse(new String(row, 0, row.length - lineEndBytes, format.charset())), (Layout) layout);
        } catch (MalformedRowException e) {
            throw new ValueException("is no CSV");
        }
    }

    /** Without a header, a file may be from before the last columns. */
    private Cells named(@Nullable String[] values, Layout layout) throws ValueException {
        if (values.length > layout.width() || (values.length < layout.width() && sink.hasHeader())) {
            throw new ValueException("has " + values.length + " of " + layout.width() + " columns");
        }
        for (int i = 0; !format.nullText().isEmpty() && i < values.length; i++) {
            values[i] = format.nullText().equals(values[i]) ? null : values[i];
        }
        return new Cells(
                values.length == layout.width()
                        ? layout.names()
                        : layout.names().subList(0, values.length),
                values);
    }

    @Override
    public byte[] convert(byte[] row, FileLayout from, FileLayout to) throws ValueException {
        List<String> names = ((Layout) to).names();
        if (sink.hasHeader() && names.equals(((Layout) from).names())) {
            return row;
        }
        Cells cells = cells(row, from);
        for (String name : cells.names()) {
            if (cells.get(name) != null && !names.contains(name)) {
                throw new ValueException("has no column").in(name);
            }
        }
        return printer.row(cells, names);
    }

    @Override
    public Rows open(FileBytes file, FileLayout expected) throws IOException {
        byte[] mark = "\uFEFF".getBytes(format.charset());
        int start = format.charset().name().startsWith("UTF-") && Arrays.equals(file.read(0, mark.length), mark)
                ? mark.length
                : 0;
        var reader = new RowReader(file.from(start), dialect, BUFFER_BYTES, ROW_BYTES_MAX, start, 0);
        Layout layout = sink.hasHeader() && reader.advance(true) ? ofHeader(reader) : (Layout) expected;
        return new Rows() {

            @Override
            public FileLayout layout() {
                return layout;
            }

            @Override
            public @Nullable Cells next() throws IOException, ValueException {
                if (!reader.advance(false)) {
                    if (reader.advance(true)) {
                        throw new ValueException("is cut off before its line end");
                    }
                    return null;
                }
                RowCells cells = reader.cells();
                if (cells == null) {
                    throw new ValueException("is no CSV in " + format.charset());
                }
                return named(cells.texts(), layout);
            }

            @Override
            public byte[] encoded() {
                return line(reader.text());
            }
        };
    }

    private Layout ofHeader(RowReader reader) throws IOException {
        RowCells names = reader.cells();
        if (names == null) {
            throw new IOException("the header is malformed");
        }
        return sink.layout(
                line(reader.text()),
                ColumnNames.of(Arrays.asList(names.texts())).names());
    }
}
