package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.plan.shortform.type.DatabaseCopies.End;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the types of a JSON source by its readers. Objects stay as they are written, unless a reader needs their fields. */
final class JsonCopies {
    /** The settings of a source or sink that may name a nested field. */
    private static final List<String> WITH_PATHS = List.of(
            "transforms", "fields", "nested.values", "partition.field.name", "timestamp.field", "file.name.template");

    /** A field of the value, as value.a or value.`a b`. Without a name, the expression may read any field. */
    private static final Pattern FIELD =
            Pattern.compile("\\bvalue\\b(?:\\.(?<plain>\\w++)(?!\\s*\\()|\\.`(?<quoted>[^`,]+)`)?");

    private JsonCopies() {}

    /** @param isShared whether a job, a plain connector or another program may read the source's topic */
    static void addTo(End source, List<End> targets, boolean isShared) {
        if (targets.stream().noneMatch(JsonCopies::writesJson)) {
            source.draft().set("json.mixed.values", "string");
        }
        if (targets.stream().noneMatch(JsonCopies::writesDocuments)) {
            return;
        }
        Set<String> structs = new TreeSet<>();
        Stream.concat(Stream.of(source), targets.stream()).forEach(end -> addFieldsRead(end.draft(), structs));
        boolean needsAll =
                isShared || structs.contains("*") || !targets.stream().allMatch(JsonCopies::writesDocuments);
        source.draft().set("json.struct.fields", needsAll ? "*" : String.join(",", structs));
    }

    private static boolean writesJson(End sink) {
        return sink.is(FileFormat.JSONL.sinkClass());
    }

    /** Returns whether a sink stores a nested value as JSON. */
    private static boolean writesDocuments(End sink) {
        return writesJson(sink) || sink.is(JdbcSink.CONNECTOR_CLASS) || sink.is(FileFormat.CSV.sinkClass());
    }

    private static void addFieldsRead(Draft draft, Set<String> fields) {
        if (WITH_PATHS.stream().anyMatch(draft::isGiven)) {
            fields.add("*");
        }
        Endpoint endpoint = draft.endpoint();
        Matcher field = FIELD.matcher(
                endpoint.where() + "\n" + String.join("\n", endpoint.select().values()));
        while (field.find()) {
            fields.add(Stream.of("plain", "quoted")
                    .map(field::group)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("*"));
        }
    }
}
