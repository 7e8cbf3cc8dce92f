package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.pipeline.plan.Input;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One CSV file, or a folder with files for each topic. */
final class CsvSink implements SinkType {

    private static final String FOLDER = "output.path";
    private static final String TEMPLATE = "file.name.template";
    private static final String TABLES = "table.topics";
    private static final String TOPIC = "{{topic}}";
    private static final String SUFFIX = "{{suffix}}";
    private static final Set<String> EXTENSIONS = Set.of("csv", "tsv", "tab", "psv", "txt");
    private static final Map<String, String> SEPARATORS = Map.of("tsv", "9", "tab", "9", "psv", "|");

    @Override
    public String name() {
        return "csv";
    }

    @Override
    public String connectorClass() {
        return "dev.millrace.connector.csv.CsvSinkConnector";
    }

    @Override
    public Set<String> keys() {
        return Set.of("path", "table");
    }

    @Override
    public void translate(Sink sink, Input input, Draft draft) {
        Place place = sink.endpoint().at("path");
        List<String> paths = sink.endpoint().paths();
        if (paths.size() != 1 || paths.get(0).matches("(?s).*[*?].*")) {
            throw place.error((paths.isEmpty() ? "is missing" : "is a list or glob") + ": name one file or folder");
        }
        String folder = FilePath.resolve(draft.directory(), paths.get(0), place);
        String file = sink.table() == null ? TOPIC : sink.table();
        if (isOneFile(sink)) {
            if (sink.table() != null) {
                throw sink.endpoint().at("table").error("the file has its name already: remove one of the names");
            }
            if (!input.isOneTopic()) {
                throw place.error("one file can't hold " + input.topics() + ": name a folder, or one topic in from:");
            }
            file = String.valueOf(Path.of(folder).getFileName());
            folder = String.valueOf(Path.of(folder).getParent());
        }
        draft.set(FOLDER, folder, place);
        nameFiles(file, sink.table() == null ? place : sink.endpoint().at("table"), draft);
        if (input.finite()) {
            // One file for each topic. The end of a run finishes it; on workers, which know no end, a pause does.
            draft.set("rotate.interval.ms", Long.toString(TimeUnit.DAYS.toMillis(1)));
            draft.set("rotate.idle.ms", "30000");
            draft.set("file.replace", "true");
        }
        draft.set("csv.keep.formulas", "true");
    }

    private static void nameFiles(String file, Place place, Draft draft) {
        String extension = FilePath.extension(file);
        String name = EXTENSIONS.contains(extension) ? file : file + ".csv";
        int dot = name.lastIndexOf('.', name.length() - (FilePath.isCompressed(name) ? ".gz".length() + 1 : 1));
        draft.set(TEMPLATE, name.substring(0, dot) + SUFFIX + name.substring(dot), place);
        if (FilePath.isCompressed(name)) {
            draft.set("file.compression.type", "gzip", place);
        }
        if (SEPARATORS.containsKey(extension)) {
            draft.set("csv.separator.char", SEPARATORS.get(extension), place);
        }
    }

    @Override
    public boolean namesTargetsByTopic(Sink sink) {
        return sink.table() == null && !isOneFile(sink);
    }

    @Override
    public boolean isOneFile(Sink sink) {
        return sink.endpoint().paths().stream().anyMatch(path -> EXTENSIONS.contains(FilePath.extension(path)));
    }

    @Override
    public List<String> files(Input input, Draft draft) {
        if (draft.isGiven(TEMPLATE)) {
            return List.of(); // It may keep the files of two sinks apart.
        }
        String file = draft.get(FOLDER) + "/" + draft.get(TEMPLATE);
        return input.topics().stream()
                .map(topics -> file.replace(TOPIC, topics.isOne() ? topics.target() : topics.regex()))
                .toList();
    }

    @Override
    public boolean keepLastRows(List<String> topics, Draft draft) {
        if (draft.isGiven(TABLES) || draft.isGiven(TEMPLATE)) {
            return false;
        }
        draft.set(TABLES, String.join(",", topics));
        return true;
    }

    @Override
    public Optional<String> conflict(
            Map<String, String> sink, Input input, Map<String, String> source, List<Topics> own) {
        Path folder = Path.of(sink.getOrDefault(FOLDER, ""));
        String template = sink.getOrDefault(TEMPLATE, "").replace(SUFFIX, "");
        boolean isRead = input.topics().stream()
                .map(topics -> folder.resolve(template.replace(TOPIC, topics.isOne() ? topics.target() : "table")))
                .anyMatch(file -> CsvSource.reads(source, file));
        return isRead ? Optional.of("choose another path") : Optional.empty();
    }
}
