package dev.millrace.connector.parquet.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.FileSurvey;
import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.source.format.RecordKey;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Reads Parquet files as one table. The footers of the files decide its types before the first row. */
public final class ParquetSourceFormat implements SourceFormat {

    public static final String FILE_NAMES = "(?i).*\\.parquet";

    private static final String MAGIC = "PAR1";
    /** The magic at both ends, and the footer's length. */
    private static final int FILE_BYTES_MIN = 12;

    private final SourceConfig config;
    private final KeyShape key;
    private final TableTypes table;
    private List<Location> expected = List.of();
    private @Nullable Location awaited;

    public ParquetSourceFormat(Map<String, String> given) {
        var settings = new AbstractConfig(definition(), given, false);
        config = new SourceConfig(settings);
        key = RecordKey.of(settings);
        table = new TableTypes(key, config.timestampField(), true);
    }

    public static ConfigDef definition() {
        return RecordKey.define(FileSettings.definition(FILE_NAMES));
    }

    @Override
    public SourceConfig config() {
        return config;
    }

    @Override
    public String name() {
        return "parquet";
    }

    @Override
    public boolean filesMayGrow() {
        return false;
    }

    @Override
    public boolean hasFolderFields() {
        return config.hasFolderFields().orElse(true);
    }

    @Override
    public void restore(Map<String, Object> formatState) {
        table.restore(formatState);
    }

    @Override
    public void expect(List<Location> files) {
        expected = files;
    }

    @Override
    public @Nullable RecordShape describe(List<Location> files) throws IOException {
        survey(files);
        return table.isEmpty() ? null : table.shape(files.get(0));
    }

    @Override
    public List<String> untypedFields() {
        return table.untyped();
    }

    private void survey(List<Location> files) throws UnavailableException {
        FileSurvey.of(FileSurvey.sample(files), config, (file, survey) -> readFooter(file, table));
    }

    @Override
    public @Nullable RowCursor read(SourceFile file, @Nullable FilePosition position) throws IOException {
        if (expected.size() > 1) {
            survey(expected);
        }
        expected = List.of();
        return open(file, table, position);
    }

    @Override
    public @Nullable RowCursor reread(SourceFile file, Map<String, Object> formatState) throws IOException {
        return open(file, ofOneFile(), null);
    }

    /** Waits for the end of a followed file that is still being written. */
    private @Nullable RowCursor open(SourceFile file, TableTypes types, @Nullable FilePosition position)
            throws IOException {
        Location path = file.path();
        long size = file.bytes()
                .size()
                .orElseThrow(() -> new ConnectException(path + " is compressed as a whole; uncompress it"));
        if (size >= FILE_BYTES_MIN && textAt(file, size - MAGIC.length()).equals(MAGIC)) {
            return new ParquetRows(
                    path, new ParquetInput(file.bytes(), size), folderFields(path), types, config.ranges(), position);
        }
        if (!MAGIC.startsWith(textAt(file, 0))) {
            throw new ConnectException(path + " is no Parquet file, or is encrypted; check its type");
        }
        if (file.endIsFinal() || position != null) {
            throw new ConnectException(path + " lacks the end of a Parquet file; write or copy it again");
        }
        if (!path.equals(awaited)) {
            Code.LEFT_OUT.warn("{} lacks the end of a Parquet file, and is read once it has it", path);
            awaited = path;
        }
        return null;
    }

    private static String textAt(SourceFile file, long offset) throws IOException {
        return new String(file.bytes().read(offset, MAGIC.length()), UTF_8);
    }

    private TableTypes ofOneFile() {
        return new TableTypes(key, config.timestampField(), false);
    }

    @Override
    public void check(SourceFile file) throws IOException {
        readFooter(file, ofOneFile());
    }

    private void readFooter(SourceFile file, TableTypes types) throws IOException {
        RowCursor rows = open(file, types, null);
        if (rows != null) {
            rows.close();
        }
    }
}
