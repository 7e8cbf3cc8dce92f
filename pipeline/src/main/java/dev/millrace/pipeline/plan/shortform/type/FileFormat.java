package dev.millrace.pipeline.plan.shortform.type;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The formats of files, with their connectors and extensions. */
public enum FileFormat {
    CSV("csv.Csv", "csv|tsv|tab|psv|txt", "(?i).*\\.(csv|tsv)(\\.gz|\\.zst)?"),
    JSONL("files.JsonLines", "jsonl|ndjson|json", "(?i).*\\.(jsonl|ndjson|json)(\\.gz|\\.zst)?"),
    PARQUET("files.Parquet", "parquet", "(?i).*\\.parquet");

    private final String connector;
    private final String extensions;
    private final String namesInFolder;

    FileFormat(String connector, String extensions, String namesInFolder) {
        this.connector = "dev.millrace.connector." + connector;
        this.extensions = extensions;
        this.namesInFolder = namesInFolder;
    }

    static Optional<FileFormat> ofPath(String path) {
        return Stream.of(values()).filter(format -> format.isFile(path)).findFirst();
    }

    /** Returns the value of {@code type}, which is the usual extension too. */
    public String typeName() {
        return name().toLowerCase(Locale.ROOT);
    }

    String sourceClass() {
        return connector + "SourceConnector";
    }

    String sinkClass() {
        return connector + "SinkConnector";
    }

    boolean isFile(String path) {
        return FilePath.extension(path).matches(extensions);
    }

    /** Returns the regular expression for the files that a folder stands for. */
    public String namesInFolder() {
        return namesInFolder;
    }
}
