package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Sink;
import dev.millrace.pipeline.declaration.Source;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the types of sources and sinks, and finds the type of an entry. */
public final class Types {

    private static final List<SourceType> SOURCES = List.of(
            new FileSource(FileFormat.CSV),
            new FileSource(FileFormat.JSONL),
            new FileSource(FileFormat.PARQUET),
            new JdbcSource(),
            new ElasticsearchSource(),
            new SocialSource(),
            new DatagenSource());
    private static final List<SinkType> SINKS = List.of(
            new FileSink(FileFormat.CSV),
            new FileSink(FileFormat.JSONL),
            new FileSink(FileFormat.PARQUET),
            new JdbcSink(),
            new ElasticsearchSink());
    private static final Set<String> DATABASE_EXTENSIONS = Set.of("db", "sqlite", "sqlite3");
    private static final Set<String> SPREADSHEET_EXTENSIONS = Set.of("xlsx", "xls", "ods");

    /** A full name, or a short one such as FileStreamSource. */
    private static final Pattern CLASS_NAME = Pattern.compile("([\\w$]+\\.)+[\\w$]+|[A-Z]\\w*[a-z]\\w*");

    private Types() {}

    /** @throws PipelineException when the type is unknown, or does not take one of the keys */
    public static SourceType of(Source source) {
        Endpoint endpoint = source.endpoint();
        String name = typeName(endpoint);
        SourceType type = SOURCES.stream()
                .filter(known -> known.name().equalsIgnoreCase(name) || isClass(known.connectorClass(), name))
                .findFirst()
                .orElseGet(() -> new PluginSource(
                        className(endpoint, name, SOURCES.stream().map(SourceType::name))));
        refuseKeys(
                endpoint,
                type.name(),
                type.keys(),
                Map.of(
                        "path",
                        !endpoint.paths().isEmpty(),
                        "url",
                        endpoint.url() != null,
                        "tables",
                        !source.tables().isEmpty(),
                        "cursor",
                        source.cursor() != null,
                        "mirror",
                        source.mirror()));
        return type;
    }

    /** @throws PipelineException when the type is unknown, or does not take one of the keys */
    public static SinkType of(Sink sink) {
        Endpoint endpoint = sink.endpoint();
        String name = typeName(endpoint);
        SinkType type = SINKS.stream()
                .filter(known -> known.name().equalsIgnoreCase(name) || isClass(known.connectorClass(), name))
                .findFirst()
                .orElseGet(() ->
                        new PluginSink(className(endpoint, name, SINKS.stream().map(SinkType::name))));
        refuseKeys(
                endpoint,
                type.name(),
                type.keys(),
                Map.of(
                        "path",
                        !endpoint.paths().isEmpty(),
                        "url",
                        endpoint.url() != null,
                        "table",
                        sink.table() != null));
        return type;
    }

    /** Returns the type of a source under {@code connectors:}. */
    public static SourceType ofSource(Map<String, String> config) {
        String name = config.getOrDefault("connector.class", "").strip();
        return SOURCES.stream()
                .filter(known -> isClass(known.connectorClass(), name))
                .findFirst()
                .orElseGet(() -> new PluginSource(name));
    }

    private static boolean isClass(String className, String name) {
        return className.equals(name) || className.endsWith("." + name) || className.endsWith("." + name + "Connector");
    }

    private static String typeName(Endpoint endpoint) {
        if (!endpoint.paths().isEmpty() && endpoint.url() != null) {
            throw endpoint.at("url").error("path is set too: remove one of them");
        }
        String name = endpoint.type();
        if (name == null) {
            name = endpoint.config().get("connector.class");
        }
        if (name == null && endpoint.url() != null) {
            name = ofUrl(endpoint.url(), endpoint.at("url"));
        }
        if (name == null && !endpoint.paths().isEmpty()) {
            name = endpoint.paths().stream()
                    .map(path -> ofPath(path, endpoint.at("path")))
                    .reduce((first, next) -> sameType(first, next, endpoint.at("path")))
                    .orElseThrow();
        }
        if (name == null && endpoint.hasLayout()) {
            name = FileFormat.CSV.typeName();
        }
        if (name == null) {
            throw endpoint.place().error("has no path, url or type: set path for files, or url for a database");
        }
        return name;
    }

    private static String sameType(String first, String next, Place place) {
        if (!first.equals(next)) {
            throw place.error("has " + first + " and " + next + " files: give each format a source of its own");
        }
        return first;
    }

    private static String ofUrl(String url, Place place) {
        String scheme = url.contains(":") ? url.substring(0, url.indexOf(':')).toLowerCase(Locale.ROOT) : "";
        return switch (scheme) {
            case "jdbc" -> "jdbc";
            case "http", "https" -> "elasticsearch";
            case "postgres", "postgresql", "mysql", "mariadb" ->
                throw place.error("is no JDBC URL: write jdbc:" + (scheme.startsWith("p") ? "postgresql" : scheme)
                        + "://HOST/DATABASE?user=NAME&password=SECRET");
            case "sqlite", "h2" -> throw place.error("is no JDBC URL: write jdbc:" + scheme + ":FILE");
            case "s3" -> ofFiles(url, place);
            case "gs", "abfs" ->
                throw place.error(
                        "only S3 and compatible stores are supported: write s3://BUCKET/PATH, or name a connector class in type:");
            default ->
                throw place.error(
                        url.startsWith("${")
                                ? "a reference does not show its type: add type: jdbc or type: elasticsearch"
                                : "begins with neither jdbc:, s3:, http: nor https: correct it, or write path: for a file");
        };
    }

    private static String ofPath(String path, Place place) {
        FilePath.requireNoUrl(path, place);
        String extension = FilePath.extension(path);
        if (DATABASE_EXTENSIONS.contains(extension)) {
            throw place.error("is a database: write url: \"jdbc:sqlite:" + path + "\" in place of path:");
        }
        if (SPREADSHEET_EXTENSIONS.contains(extension)) {
            throw place.error("spreadsheets are not supported: use a CSV file, which their programs open and save");
        }
        return ofFiles(path, place);
    }

    /** A path without an extension is a folder of CSV files. */
    private static String ofFiles(String path, Place place) {
        String extension = FilePath.extension(path);
        return extension.isEmpty()
                ? "csv"
                : FileFormat.ofPath(path)
                        .orElseThrow(() ->
                                place.error("no type is known for ." + extension + ": add type: csv, jsonl or parquet"))
                        .typeName();
    }

    private static String className(Endpoint endpoint, String name, Stream<String> types) {
        List<String> known = types.toList();
        if (!CLASS_NAME.matcher(name).matches()) {
            throw endpoint.at("type")
                    .error("no type '" + name + "'" + Hints.didYouMean(name, known) + ": choose one of "
                            + String.join(", ", known) + ", or name a connector class");
        }
        return name;
    }

    private static void refuseKeys(Endpoint endpoint, String type, Set<String> taken, Map<String, Boolean> typed) {
        new TreeMap<>(typed).forEach((key, isTyped) -> {
            if (isTyped && !taken.contains(key)) {
                throw endpoint.at(key)
                        .error("the type " + type + " does not take it: remove it, or use the connector's settings"
                                + " under config:");
            }
        });
    }
}
