package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.TableStart;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.FileSurvey;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.infer.FoundType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the table in each CSV file. */
public final class CsvSourceFormat implements SourceFormat {

    private static final Logger LOG = LoggerFactory.getLogger(CsvSourceFormat.class);

    private final CsvSourceConfig config;
    private final ColumnWarnings warnings;
    private final ColumnWarnings silent = new ColumnWarnings(warning -> {});
    private final TopicTypes types;
    private final Set<String> checkedColumns = new LinkedHashSet<>();

    public CsvSourceFormat(CsvSourceConfig config) {
        this(config, new ColumnWarnings(warning -> warning.raise()));
    }

    public CsvSourceFormat(CsvSourceConfig config, ColumnWarnings warnings) {
        this.config = config;
        this.warnings = warnings;
        this.types = new TopicTypes(config, warnings, config.findsExactTypes());
    }

    @Override
    public SourceConfig config() {
        return config.files();
    }

    @Override
    public String name() {
        return "csv";
    }

    @Override
    public void restore(Map<String, Object> formatState) {
        types.restore(formatState);
    }

    @Override
    public @Nullable CsvRows read(SourceFile file, @Nullable FilePosition position) throws IOException {
        Map<String, Object> state = position == null ? Map.of() : position.formatState();
        FileHeader header = FileHeader.read(file, config, position == null ? null : TableStart.ofFormatState(state));
        if (header == null) {
            return null;
        }
        var rows = new CsvRows(header, types.of(header, state, warnings), header.rows(position), types, warnings);
        if (position == null || position.rows() == 0) {
            logFindings(header, rows.types());
        }
        return rows;
    }

    @Override
    public @Nullable RowCursor reread(SourceFile file, Map<String, Object> formatState) throws IOException {
        FileHeader header = FileHeader.read(file, config, TableStart.ofFormatState(formatState));
        TopicTypes own = new TopicTypes(config, silent, false);
        return header == null
                ? null
                : new CsvRows(header, own.of(header, formatState, silent), header.rows(null), own, silent);
    }

    /** A column that only some files have is optional. */
    @Override
    public @Nullable RecordShape describe(List<Location> files) throws IOException {
        List<Schema> schemas = new ArrayList<>();
        for (Location path : FileSurvey.sample(files)) {
            try (SourceFile file = SourceFile.open(path, config())) {
                FileHeader header = FileHeader.read(file, config, null);
                if (header != null) {
                    Map<String, FoundType> found = types.of(header, Map.of(), silent);
                    schemas.add(header.shape(found).valueSchema());
                    types.putAll(found);
                }
            }
        }
        return schemas.stream()
                .reduce(WiderTypes::of)
                .map(widest -> new RecordShape(widest, config.key(), config().timestampField()))
                .orElse(null);
    }

    @Override
    public List<String> untypedFields() {
        return types.untyped();
    }

    @Override
    public void onEmptyInput() {
        if (config.findsTypes()) {
            Code.CHANGED_VALUE.warn(
                    "{} has no rows that show types, so a table for it has columns of text; {field.NAME.type} chooses other types",
                    config().inputPath());
        }
    }

    /** Returns a checksum of the header and the first row. */
    @Override
    public OptionalLong beginning(SourceFile file) {
        return file.head().crcOfLines(config.header().isFirstRow() ? 2 : 1, !config().awaitsRows());
    }

    @Override
    public void check(SourceFile file) throws IOException {
        FileHeader header = FileHeader.read(file, config, null);
        if (header != null) {
            Map<String, FoundType> found = new TopicTypes(config, silent, false).of(header, Map.of(), silent);
            header.shape(found); // Compares the columns with the settings.
            checkedColumns.addAll(new TreeSet<>(found.keySet()));
            checkedColumns.addAll(folderFields(file.path()).keySet());
        }
    }

    @Override
    public void onAllChecked() {
        config.requireFieldsAmong(List.copyOf(checkedColumns));
    }

    @Override
    public boolean mayEndWithinRow() {
        return true;
    }

    @Override
    public boolean requiresFields() {
        return config.requiresColumns();
    }

    /** Logs what was detected in the file. */
    private void logFindings(FileHeader header, Map<String, FoundType> found) {
        found.forEach((column, type) -> {
            if (header.hasCommas() && type.resemblesList() && config.fields().leavesNumbersOpen(column)) {
                warnings.onNumbersLikeLists(column);
            }
        });
        TableStart start = header.start();
        Charset charset = header.dialect().charset();
        boolean isPlain = start.equals(config.tableSearch(charset).goOn(TableStart.PLAIN));
        if (!isPlain
                || !charset.equals(config.csvDialect().charset())
                || header.columns().isNumbered()) {
            LOG.info(
                    "table found: file={} separator={} lines above={} charset={} columns={}",
                    header.file().path(),
                    start.separator() == '\t' ? "tab" : start.separator(),
                    start.linesAbove(),
                    charset,
                    header.columns().names());
        }
        if (!found.isEmpty()) {
            LOG.info("types found: file={} types={}", header.file().path(), new TreeMap<>(found));
        }
    }
}
