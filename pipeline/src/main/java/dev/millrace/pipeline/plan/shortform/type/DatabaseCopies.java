package dev.millrace.pipeline.plan.shortform.type;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds the settings of a source that depend on all its readers. A topic that only Millrace's own sinks read may have records that only they
 * understand.
 */
public final class DatabaseCopies {

    private static final String MIXED_TYPES = "mixed.types";

    /** A source or sink, with the topics that it writes or reads. */
    public record End(Draft draft, List<Topics> topics) {

        boolean meets(End other) {
            return topics.stream().anyMatch(other::has);
        }

        boolean has(Topics other) {
            return topics.stream().anyMatch(other::overlaps);
        }

        boolean keepsColumns() {
            return draft.endpoint().select().isEmpty() && !draft.isGiven("transforms");
        }

        boolean is(String connectorClass) {
            return draft.get("connector.class").equals(connectorClass);
        }

        boolean readsFiles() {
            return Stream.of(FileFormat.values()).map(FileFormat::sourceClass).anyMatch(this::is);
        }

        boolean writesFiles() {
            return Stream.of(FileFormat.values()).map(FileFormat::sinkClass).anyMatch(this::is);
        }

        boolean isSqlite() {
            return draft.get(DatabaseUrl.SETTING).startsWith("jdbc:sqlite:");
        }

        /** An expression needs each value in the type of its column. */
        boolean isUnfilteredSqlite() {
            return isSqlite() && draft.endpoint().where() == null;
        }
    }

    private DatabaseCopies() {}

    /** @param hasOtherReaders whether a job, a plain connector or another program may read a topic */
    public static void addTo(List<End> sources, List<End> sinks, Predicate<Topics> hasOtherReaders) {
        List<End> databases =
                sources.stream().filter(DatabaseCopies::readsTables).toList();
        List<End> mixing = sinks.stream()
                .filter(sink -> writesTables(sink) && sink.isSqlite() && readsOnlySqlite(sink, databases))
                .toList();
        mixing.forEach(sink -> sink.draft().set(MIXED_TYPES, "true"));
        for (End source : sources) {
            List<End> targets = sinks.stream().filter(source::meets).toList();
            boolean isShared = source.topics().stream().anyMatch(hasOtherReaders);
            if (source.is(FileFormat.JSONL.sourceClass())) {
                JsonCopies.addTo(source, targets, isShared);
            }
            if (targets.isEmpty() || isShared) {
                continue;
            }
            if (givesDescriptions(source) && targets.stream().allMatch(DatabaseCopies::takesDescriptions)) {
                source.draft().set("table.definition.header", "true");
            }
            if (readsTables(source)
                    && source.isUnfilteredSqlite()
                    && mixing.containsAll(targets)
                    && targets.stream().allMatch(End::isUnfilteredSqlite)) {
                source.draft().set(MIXED_TYPES, "true");
            }
        }
    }

    /** The key of an index is made by a transformation, which needs a value. */
    private static boolean givesDescriptions(End source) {
        return source.keepsColumns()
                && (source.is(JdbcSource.CONNECTOR_CLASS)
                        || source.readsFiles()
                        || (source.is(new ElasticsearchSource().connectorClass())
                                && RecordKeys.PRIMARY.after(source.draft().config()) == RecordKeys.PRIMARY));
    }

    /** A file sink that writes other parts of a record than its value would show the header. */
    private static boolean takesDescriptions(End sink) {
        return sink.keepsColumns()
                && (sink.is(JdbcSink.CONNECTOR_CLASS)
                        || sink.is(new ElasticsearchSink().connectorClass())
                        || (sink.writesFiles() && !sink.draft().isGiven("format.output.fields")));
    }

    private static boolean readsTables(End source) {
        return source.is(JdbcSource.CONNECTOR_CLASS) && source.keepsColumns();
    }

    private static boolean writesTables(End sink) {
        return sink.is(JdbcSink.CONNECTOR_CLASS) && sink.keepsColumns();
    }

    private static boolean readsOnlySqlite(End sink, List<End> databases) {
        return sink.topics().stream()
                .allMatch(topics -> databases.stream().anyMatch(source -> source.isSqlite() && source.has(topics)));
    }
}
