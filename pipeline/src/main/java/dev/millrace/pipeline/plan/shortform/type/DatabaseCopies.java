package dev.millrace.pipeline.plan.shortform.type;

import java.util.List;
import java.util.function.Predicate;

/**
 * Adds the settings for a database whose tables go to other databases and nowhere else. Its topics may then have records that only
 * the JDBC sink understands.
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
        for (End source : databases) {
            List<End> targets = sinks.stream().filter(source::meets).toList();
            if (targets.isEmpty()
                    || !targets.stream().allMatch(DatabaseCopies::writesTables)
                    || source.topics().stream().anyMatch(hasOtherReaders)) {
                continue;
            }
            source.draft().set("table.definition.header", "true");
            if (source.isUnfilteredSqlite()
                    && mixing.containsAll(targets)
                    && targets.stream().allMatch(End::isUnfilteredSqlite)) {
                source.draft().set(MIXED_TYPES, "true");
            }
        }
    }

    private static boolean readsTables(End source) {
        return source.draft().get("connector.class").equals(JdbcSource.CONNECTOR_CLASS) && source.keepsColumns();
    }

    private static boolean writesTables(End sink) {
        return sink.draft().get("connector.class").equals(JdbcSink.CONNECTOR_CLASS) && sink.keepsColumns();
    }

    private static boolean readsOnlySqlite(End sink, List<End> databases) {
        return sink.topics().stream()
                .allMatch(topics -> databases.stream().anyMatch(source -> source.isSqlite() && source.has(topics)));
    }
}
