package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.format.FileSurvey;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.infer.FoundType;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the input ahead of its records, and finds the types that hold all values of some columns. Unchanging once it is returned. */
final class TypeSurvey {

    private static final int RECENT_MAX = 8;

    /** A smaller file is surveyed at once, and may be written twice within one tick of its clock. */
    private static final long RECENT_BYTES_MIN = 1 << 20;

    private record Input(Map<String, String> settings, List<String> columns, List<Object> files) {}

    /** The last long surveys, so that a task does not repeat that of the check before its start. */
    private static final Map<Input, TypeSurvey> RECENT = new ConcurrentHashMap<>();

    private final Map<String, SurveyedColumn> columns = new LinkedHashMap<>();

    private TypeSurvey() {}

    static TypeSurvey of(CsvSourceConfig config, List<String> names) throws IOException {
        List<Location> files = new InputFiles(config.files(), Clock.systemUTC()).listPresent();
        var input = new Input(
                config.ownSettings(),
                names,
                files.stream().map(TypeSurvey::version).toList());
        TypeSurvey recent = RECENT.get(input);
        if (recent != null) {
            return recent;
        }
        var types = new TypeSurvey();
        names.stream()
                .filter(config.fields()::leavesTypeOpen)
                .forEach(name -> types.columns.put(name, new SurveyedColumn(name, config.typeSearch(name))));
        FileSurvey done = FileSurvey.of(files, config.files(), (file, survey) -> types.read(file, config, survey));
        if (done.bytesRead() >= RECENT_BYTES_MIN) {
            if (RECENT.size() >= RECENT_MAX) {
                RECENT.clear();
            }
            RECENT.put(input, types);
        }
        return types;
    }

    private static Object version(Location file) {
        try {
            return file.look();
        } catch (IOException e) {
            return e; // It equals no other version. The survey meets the same failure, and knows its meaning.
        }
    }

    /** Warns of odd cells, and returns the types of the columns that have a value. */
    Map<String, FoundType> report(ColumnWarnings warnings) {
        Map<String, FoundType> types = new HashMap<>();
        columns.forEach((name, column) -> types.computeIfAbsent(name, absent -> column.report(warnings)));
        return types;
    }

    private void read(SourceFile file, CsvSourceConfig config, FileSurvey survey) throws IOException {
        FileHeader header = FileHeader.read(file, config, null);
        if (header == null) {
            return;
        }
        @Nullable
        SurveyedColumn[] ofFile =
                header.columns().names().stream().map(columns::get).toArray(SurveyedColumn[]::new);
        long open = Stream.of(ofFile)
                .filter(column -> column != null && column.needsMore())
                .count();
        String nullText = config.nullText();
        RowReader reader = header.rows(null);
        long position = reader.offset();
        while (open > 0 && survey.goesOn() && reader.advance(file.endIsFinal())) {
            survey.count(reader.offset() - position);
            position = reader.offset();
            RowCells cells = reader.cells();
            if (cells == null
                    || (cells.count() != ofFile.length && !header.columns().fits(cells.texts()))) {
                continue;
            }
            for (int i = 0; i < Math.min(cells.count(), ofFile.length); i++) {
                SurveyedColumn column = ofFile[i];
                if (column != null && column.needsMore() && !cells.isNull(i, nullText)) {
                    column.add(cells, i, header, reader.line());
                    open -= column.needsMore() ? 0 : 1;
                }
            }
        }
    }
}
