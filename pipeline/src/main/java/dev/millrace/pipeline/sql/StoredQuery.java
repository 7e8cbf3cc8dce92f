package dev.millrace.pipeline.sql;

import java.util.Map;
import java.util.Optional;

/**
 * The query of a deployed job.
 *
 * @param json its plan, whose exact text identifies the job's state
 */
public record StoredQuery(String text, String json) {

    /** Returns nothing for any other connector, and for a plan that this release can't read. */
    public static Optional<StoredQuery> in(Map<String, String> config) {
        String text = config.get(SqlJob.TEXT_SETTING);
        String json = config.get(SqlJob.PLAN_SETTING);
        return text == null || json == null || SqlJob.tablesIn(json).isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredQuery(text, json));
    }

    /** Returns whether only the workers read a connector's results, as with checks. No target has them, so they may be computed again unasked. */
    public static boolean hasPrivateResults(Map<String, String> config) {
        return !ChecksQuery.namesIn(config).isEmpty();
    }
}
