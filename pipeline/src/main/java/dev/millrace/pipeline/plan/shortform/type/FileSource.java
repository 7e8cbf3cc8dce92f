package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Source;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rows of files in a folder or a bucket, with detected types. */
record FileSource(FileFormat format) implements SourceType {

    private static final String PATH = "input.path";
    private static final String NAMES = "input.file.pattern";
    private static final String FOLLOW = "follow";
    private static final String RECURSIVE = "input.path.walk.recursively";
    private static final String FOLDER_FIELDS = "partition.fields.enabled";
    private static final String DETECTION = "schema.generation.enabled";

    /** The commas of a glob's alternatives stay as they are. */
    private static final Pattern BRACES_OR_COMMA = Pattern.compile("\\{[^}]*}|,");

    @Override
    public String name() {
        return format.typeName();
    }

    @Override
    public String connectorClass() {
        return format.sourceClass();
    }

    @Override
    public Set<String> keys() {
        return Set.of("path", "url", "mirror");
    }

    @Override
    public void translate(Source source, Draft draft) {
        Endpoint endpoint = source.endpoint();
        Place path = FilePath.place(endpoint);
        if (FilePath.typed(endpoint).isEmpty() && !draft.isGiven(PATH)) {
            throw path.error("is missing: name a file, a glob or a folder");
        }
        draft.set(
                PATH, FilePath.resolved(draft).stream().map(FileSource::escape).collect(Collectors.joining(",")), path);
        draft.set("topic", source.topicName(), endpoint.at("topic"));
        if (format != FileFormat.CSV || endpoint.hasLayout()) {
            source.key().forEach(column -> draft.add("key.fields", column, endpoint.at("key")));
        }
        if (!endpoint.hasLayout()) {
            detect(source, draft);
        }
        if (source.follow() != null) {
            draft.set(FOLLOW, source.follow().toString(), endpoint.at("follow"));
        }
        if (source.follows() && endpoint.url() != null) {
            draft.set("empty.poll.wait.ms", "5000"); // Each listing has a price.
        }
        draft.set("exactly.once.support", "required");
    }

    private void detect(Source source, Draft draft) {
        if (format == FileFormat.CSV) {
            translateCsv(source, draft);
        } else {
            draft.set(RECURSIVE, "true");
        }
        if (format != FileFormat.PARQUET && !draft.isGiven("fields") && !draft.isGiven("value.schema")) {
            draft.set(FOLDER_FIELDS, "true");
        }
    }

    /** An empty cell is null. */
    private static void translateCsv(Source source, Draft draft) {
        Endpoint endpoint = source.endpoint();
        List<String> paths = FilePath.typed(endpoint);
        List<String> extensions =
                paths.stream().map(FilePath::extension).distinct().toList();
        if (!extensions.equals(List.of("csv"))) {
            draft.set(NAMES, FileFormat.CSV.namesInFolder(), FilePath.place(endpoint));
        }
        if (extensions.equals(List.of("tsv")) && paths.stream().noneMatch(typed -> typed.endsWith("}"))) {
            draft.set("csv.separator.char", "9", FilePath.place(endpoint));
        }
        draft.set(DETECTION, "true");
        draft.set("schema.generation.exact", "true");
        draft.set("csv.null.field.indicator", "EMPTY_SEPARATORS");
        draft.set("csv.skip.null.rows", "true");
        // A generated key is a struct, which tells a sink the name of a single column too.
        String key = draft.isGiven(DETECTION) ? "key.fields" : "schema.generation.key.fields";
        for (String column : source.key()) {
            draft.add(key, column, endpoint.at("key"));
            draft.set("field." + column + ".optional", "false", endpoint.at("key"));
        }
    }

    private static String escape(String path) {
        return BRACES_OR_COMMA.matcher(path).replaceAll(match -> match.group().equals(",") ? "\\\\," : "$0");
    }

    @Override
    public RecordKeys recordKeys(Map<String, String> config) {
        boolean named = !(config.getOrDefault("key.fields", "")
                        + config.getOrDefault("schema.generation.key.fields", ""))
                .isBlank();
        return (named ? RecordKeys.NAMED : RecordKeys.NONE).after(config);
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return PluginSource.topicIn(config, "topic");
    }

    @Override
    public boolean follows(Source source, Map<String, String> config) {
        return !ends(config);
    }

    @Override
    public boolean ends(Map<String, String> config) {
        boolean removesFiles = config.containsKey("finished.path")
                || !config.getOrDefault("cleanup.policy", "NONE").equalsIgnoreCase("NONE");
        return !Boolean.parseBoolean(config.getOrDefault(FOLLOW, String.valueOf(removesFiles)));
    }

    /** Several files are dealt out whole. */
    @Override
    public Optional<String> divide(Draft draft) {
        List<String> paths = FilePath.typed(draft.endpoint());
        if (paths.size() != 1 || !format.isFile(paths.get(0)) || paths.get(0).matches("(?s).*[*?{\\[].*")) {
            return Optional.empty();
        }
        if (draft.endpoint().url() != null || FilePath.compression(paths.get(0)).isPresent()) {
            return Optional.of("each task would have to fetch or uncompress the whole file");
        }
        if (Stream.of(
                        "file.changed",
                        "cleanup.policy",
                        "finished.path",
                        "error.path",
                        "processing.file.extension",
                        "metadata.location")
                .anyMatch(draft::isGiven)) {
            return Optional.of("its config needs the file as a whole");
        }
        if (!ends(draft.config())) {
            return Optional.of("its file is followed");
        }
        draft.set("file.ranges", "true");
        return Optional.empty();
    }

    @Override
    public void requireColumn(String column, Place origin, Draft draft) {
        if (format == FileFormat.CSV) {
            draft.add("required.columns", column, origin);
        }
    }

    @Override
    public Optional<String> setAside(String topic, Draft draft) {
        draft.set("malformed.rows", "dead-letter");
        draft.set("malformed.rows.topic", topic);
        return Optional.of(draft.get("malformed.rows.topic"));
    }

    /** Returns whether a connector of any type would read this file, if it existed. */
    static boolean reads(Map<String, String> source, String file) {
        if (!(Types.ofSource(source) instanceof FileSource type)) {
            return false;
        }
        try {
            int slash = file.lastIndexOf('/');
            boolean fitsFolder = file.substring(slash + 1)
                    .matches(source.getOrDefault(
                            NAMES, type.format == FileFormat.CSV ? ".*\\.csv" : type.format.namesInFolder()));
            boolean isRecursive = type.format != FileFormat.CSV && Boolean.parseBoolean(source.get(RECURSIVE));
            boolean hasFolderFields = Boolean.parseBoolean(source.get(FOLDER_FIELDS));
            for (String escaped : source.getOrDefault(PATH, "").split("(?<!\\\\),(?![^{]*})", -1)) {
                String entry = escaped.replace("\\,", ",").strip();
                if (entry.equals(file)
                        || (fitsFolder
                                && file.startsWith(entry + "/")
                                && (isRecursive
                                        || file.substring(entry.length(), slash)
                                                .matches(hasFolderFields ? "(/[^/]+=[^/]*)*" : "")))
                        || FileSystems.getDefault()
                                .getPathMatcher(
                                        "glob:" + entry.replace("://", ":/").replace("/**/", "/**"))
                                .matches(Path.of(file))) {
                    return true;
                }
            }
            return false;
        } catch (PatternSyntaxException e) {
            return false; // The source's validation reports it.
        }
    }
}
