package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the results of the last long surveys, so that a task does not repeat that of the check before its start. Thread-safe. */
final class RecentSurveys {

    private static final int SURVEYS_MAX = 8;

    /** A smaller file is surveyed at once, and may be written twice within one tick of its clock. */
    private static final long BYTES_MIN = 1 << 20;

    private record Input(Map<String, String> settings, List<String> columns, List<FileLook> files) {}

    private static final Map<Input, TypeSurvey.Result> RESULTS = new ConcurrentHashMap<>();

    private RecentSurveys() {}

    static TypeSurvey.Result of(CsvSourceConfig config, List<String> columns, List<Location> files) {
        List<FileLook> looks = new ArrayList<>();
        try {
            for (Location file : files) {
                looks.add(file.look());
            }
        } catch (IOException e) {
            return new TypeSurvey(config, columns).of(files); // It meets the same failure, and knows its meaning.
        }
        var input = new Input(config.ownSettings(), columns, looks);
        TypeSurvey.Result result = RESULTS.get(input);
        if (result == null) {
            result = new TypeSurvey(config, columns).of(files);
            if (result.bytesRead() >= BYTES_MIN) {
                if (RESULTS.size() >= SURVEYS_MAX) {
                    RESULTS.clear();
                }
                RESULTS.put(input, result);
            }
        }
        return result;
    }
}
