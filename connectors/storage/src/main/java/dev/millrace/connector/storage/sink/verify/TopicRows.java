package dev.millrace.connector.storage.sink.verify;

import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.WrittenFiles;
import dev.millrace.connector.storage.sink.row.FileNamePattern;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.SortKey;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.Cells;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyedCells;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.verify.TargetRow;
import dev.millrace.rows.connect.verify.TargetRow.Effect;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Gives the records of one topic, and the rows of its files, the same form. A record is encoded as by the sink, and decoded as a file's row. */
final class TopicRows {
    private static final String UNREADABLE = "unreadable file";
    private static final int SAMPLES_MAX = 1000;

    private final SinkFormat format;
    private final SinkConfig config;
    private final RowDecoder decoder;
    private final FileNamePattern pattern;
    private final boolean isTable;
    private final List<String> folderFields;
    private final RowEncoder encoder;
    private final RowEncoder keyEncoder;
    private final ColumnForms forms = new ColumnForms();
    private final Set<String> originalTopics = new HashSet<>();

    /** A record for each layout that the records have needed. */
    private final Map<FileLayout, SinkRecord> samples = new LinkedHashMap<>();

    private KeyedCells rows;
    private List<String> keys = List.of();

    /** Null if rows are only added, or have no key. */
    private @Nullable TableKey key;

    TopicRows(SinkFormat format, RowDecoder decoder, FileNamePattern pattern, boolean isTable) {
        this.format = format;
        this.config = format.config();
        this.decoder = decoder;
        this.pattern = pattern;
        this.isTable = isTable;
        this.folderFields = config.fieldsOnlyInFolders();
        this.encoder = format.newEncoder(false);
        this.keyEncoder = format.newEncoder(false);
        this.rows = new KeyedCells(pattern.glob(), keys);
    }

    FileNamePattern pattern() {
        return pattern;
    }

    void addOriginalTopic(String topic) {
        originalTopics.add(topic);
    }

    WrittenFiles files() throws IOException {
        return new WrittenFiles(config, pattern, originalTopics);
    }

    Location locate(String file) {
        return config.output().folder().resolve(file);
    }

    FileScan scan(String file) throws IOException {
        return new FileScan(locate(file), decoder, encoder.layout());
    }

    @Nullable
    TargetRow expect(SinkRecord record) throws IOException, BadRowException, ValueException {
        if (TableDescription.isAllOf(record) || (!isTable && !config.writes(record))) {
            return null;
        }
        if (isTable && !Mirror.isKeyless(record)) {
            SortKey.require(record);
        }
        Optional<SinkRecord> keyless = Mirror.deletedRow(record);
        if (isTable && keyless.isPresent()) {
            TargetRow row = Objects.requireNonNull(expect(keyless.get()));
            return new TargetRow(row.layout(), row.values(), Effect.DELETES);
        }
        if (isTable && record.value() == null) {
            return key == null ? null : expected(record, keyCells(record, key), Effect.DELETES);
        }
        String group = config.fileName().dependsOnRecord() ? config.fileName().group(record) : "";
        FileLayout before = encoder.layout();
        Cells cells =
                withFolders(decoder.cells(encoder.encode(record, config.recordColumns()), encoder.layout()), group);
        if (samples.isEmpty()) {
            chooseKey(record, cells.names());
        }
        // CSV begins a line of nulls with empty text. Behind the key's columns, it is no such line.
        if (key != null && !key.isInValues() && beginsWithNullAsText(record, cells)) {
            cells.values()[0] = null;
        }
        if (samples.isEmpty() || (!encoder.layout().equals(before) && samples.size() < SAMPLES_MAX)) {
            samples.putIfAbsent(encoder.layout(), record);
        }
        return expected(
                record,
                key == null || key.isInValues() ? cells : key.expected(record, cells, keyCells(record, key)),
                effect());
    }

    private static boolean beginsWithNullAsText(SinkRecord record, Cells cells) {
        if (cells.names().isEmpty() || !"".equals(cells.values()[0])) {
            return false;
        }
        SchemaAndValue first = Fields.find(record.value(), cells.names().get(0));
        return first != null && first.value() == null;
    }

    private void chooseKey(SinkRecord first, List<String> columns) throws IOException {
        if (isTable && !Mirror.isKeyless(first)) {
            key = new TableKey(
                    first, columns, columnsOfFirstFile(), config.recordColumns().areNamed());
            if (key.names().isEmpty()) {
                throw Code.MISSING_KEY.error(
                        "{} can't be compared, as its columns lack the key; add key to {format.output.fields}",
                        locate(pattern.glob()));
            }
        }
        keys = key == null ? KeyedCells.keyColumns(first, columns) : key.names();
        rows = new KeyedCells(pattern.glob(), keys);
    }

    private List<String> columnsOfFirstFile() throws IOException {
        List<String> files = files().names();
        if (files.isEmpty()) {
            return List.of();
        }
        try (FileScan scan = scan(files.get(0))) {
            Cells first = scan.next();
            return first == null ? List.of() : first.names();
        }
    }

    private Cells keyCells(SinkRecord record, TableKey ofTable) throws BadRowException, ValueException {
        Cells cells = decoder.cells(keyEncoder.encode(record, ofTable.columns()), keyEncoder.layout());
        // CSV begins a line of nulls with empty text. The key's row is no such line if it has other values.
        String first = ofTable.names().get(0);
        if ("".equals(cells.get(first))
                && ofTable.part(first, record).value() == null
                && encoder.layout().width() > cells.names().size()) {
            cells.values()[0] = null;
        }
        return cells;
    }

    private TargetRow expected(SinkRecord record, Cells cells, Effect effect) {
        return forms.unify(
                rows.row(cells, effect),
                column -> key != null && keys.contains(column)
                        ? key.part(column, record)
                        : Objects.requireNonNullElse(Fields.find(record.value(), column), SchemaAndValue.NULL));
    }

    TargetRow found(Cells cells, String file) {
        return forms.unify(rows.row(key == null ? withFolders(cells, file) : key.found(cells), effect()), null);
    }

    /** Returns a row that stands for the unreadable parts of a file, so that they are a difference, and can be removed. */
    TargetRow unreadable(String file) {
        var cells = new Cells(List.of(UNREADABLE), new String[] {file});
        return rows.row(
                keys.isEmpty() ? cells : cells.with(keys.get(0), "(unreadable part of " + file + ")"), effect());
    }

    private Effect effect() {
        return key == null ? Effect.ADDS : Effect.REPLACES;
    }

    private Cells withFolders(Cells cells, String file) {
        Cells all = cells;
        for (String field : folderFields) {
            all = all.with(field, FolderFields.of(locate(file)).get(field));
        }
        return all;
    }

    /** Returns whether files may have columns for the key, beside those of the value. */
    boolean hasKeyColumns() {
        return key != null && !key.isInValues();
    }

    /** Returns the columns of the rows that a repair adds. */
    RecordColumns columns() {
        return key == null ? config.recordColumns() : config.recordColumns().withKey(key.lacking());
    }

    /** Returns an encoder whose layout holds all expected rows. */
    RowEncoder widestEncoder() throws BadRowException {
        boolean keepsColumns = isTable || samples.size() > 1;
        RowEncoder widest = format.newEncoder(keepsColumns);
        if (keepsColumns) {
            samples.values().forEach(widest::widenFor);
        }
        for (SinkRecord sample : samples.values()) {
            widest.encode(sample, columns());
        }
        return widest;
    }
}
