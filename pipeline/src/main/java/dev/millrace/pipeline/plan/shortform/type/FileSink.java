package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.pipeline.plan.Input;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One file, or a folder with files for each topic, on a disk or in a bucket. */
record FileSink(FileFormat format) implements SinkType {

    private static final String FOLDER = "output.path";
    private static final String TEMPLATE = "file.name.template";
    private static final String TABLES = "table.topics";
    private static final String TOPIC = "{{topic}}";
    private static final String SUFFIX = "{{suffix}}";
    private static final Map<String, String> SEPARATORS = Map.of("tsv", "9", "tab", "9", "psv", "|");

    @Override
    public String name() {
        return format.typeName();
    }

    @Override
    public String connectorClass() {
        return format.sinkClass();
    }

    @Override
    public Set<String> keys() {
        return Set.of("path", "url", "table");
    }

    @Override
    public void translate(Sink sink, Input input, Draft draft) {
        Place place = FilePath.place(sink.endpoint());
        List<String> paths = FilePath.typed(sink.endpoint());
        if (paths.size() != 1 || paths.get(0).matches("(?s).*[*?].*")) {
            throw place.error((paths.isEmpty() ? "is missing" : "is a list or glob") + ": name one file or folder");
        }
        String folder = FilePath.resolved(draft).get(0);
        String file = sink.table() == null ? TOPIC : sink.table();
        if (isOneFile(sink)) {
            if (sink.table() != null) {
                throw sink.endpoint().at("table").error("the file has its name already: remove one of the names");
            }
            if (!input.isOneTopic()) {
                throw place.error("one file can't hold " + input.topics() + ": name a folder, or one topic in from:");
            }
            if (hasFolders(draft)) {
                throw place.error("one file has no folders by time or field: name a folder");
            }
            int slash = folder.lastIndexOf('/');
            file = folder.substring(slash + 1);
            folder = slash < 0 ? "." : folder.substring(0, Math.max(1, slash));
        }
        draft.set(FOLDER, folder, place);
        nameFiles(file, sink.table() == null ? place : sink.endpoint().at("table"), draft);
        if (input.finite()) {
            // One file for each topic. The end of a run finishes it; on workers, which know no end, a pause does.
            draft.set("rotate.interval.ms", Long.toString(TimeUnit.DAYS.toMillis(1)));
            draft.set("rotate.idle.ms", "30000");
            draft.set("file.replace", "true");
        }
        if (format == FileFormat.CSV) {
            draft.set("csv.keep.formulas", "true");
        }
    }

    /** With folders by time or field, each target has a folder above them, which a warehouse reads as a table. */
    private void nameFiles(String file, Place place, Draft draft) {
        String name = format.isFile(file) ? file : file + "." + format.typeName();
        Optional<String> compression = FilePath.compression(name);
        if (compression.isPresent() && format == FileFormat.PARQUET) {
            throw place.error("a Parquet file compresses its own pages: end its name in .parquet");
        }
        int dot = name.lastIndexOf('.', compression.isPresent() ? name.lastIndexOf('.') - 1 : name.length());
        String stem = name.substring(0, dot);
        draft.set(
                TEMPLATE,
                (hasFolders(draft) ? stem + "/" + stem + "-{{partition}}-{{start_offset:padding=true}}" : stem + SUFFIX)
                        + name.substring(dot),
                place);
        compression.ifPresent(type -> draft.set("file.compression.type", type, place));
        String separator = SEPARATORS.get(FilePath.extension(name));
        if (separator != null) {
            draft.set("csv.separator.char", separator, place);
        }
    }

    private static boolean hasFolders(Draft draft) {
        return draft.isGiven("partition.field.name") || draft.isGiven("path.format");
    }

    @Override
    public boolean namesTargetsByTopic(Sink sink) {
        return sink.table() == null && !isOneFile(sink);
    }

    @Override
    public boolean isOneFile(Sink sink) {
        return FilePath.typed(sink.endpoint()).stream().anyMatch(format::isFile);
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
        if (draft.isGiven(TABLES) || hasFolders(draft) || draft.isGiven(TEMPLATE)) {
            return false;
        }
        topics.forEach(topic -> draft.add(TABLES, topic, draft.endpoint().place()));
        return true;
    }

    @Override
    public Optional<String> conflict(
            Map<String, String> sink, Input input, Map<String, String> source, List<Topics> own) {
        String folder = sink.getOrDefault(FOLDER, "").replaceFirst("/*$", "/");
        String template = sink.getOrDefault(TEMPLATE, "").replace(SUFFIX, "");
        boolean isRead = input.topics().stream()
                .map(topics -> folder.concat(template.replace(TOPIC, topics.isOne() ? topics.target() : "table")))
                .anyMatch(file -> FileSource.reads(source, file));
        return isRead ? Optional.of("choose another path") : Optional.empty();
    }
}
