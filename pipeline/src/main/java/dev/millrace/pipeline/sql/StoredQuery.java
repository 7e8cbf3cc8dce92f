package dev.millrace.pipeline.sql;

import dev.millrace.sql.plan.LongSettings;
import dev.millrace.sql.plan.QueryPlan;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
                : Optional.of(new StoredQuery(LongSettings.unpack(text), json));
    }

    /** Returns the names of the views that have a topic. The text may have further views. */
    public static Set<String> outputsOf(QueryPlan plan) {
        return plan.views().stream().map(view -> view.result().name()).collect(Collectors.toSet());
    }

    /** Returns whether only the workers read a connector's results, as with checks. No target has them, so they may be computed again unasked. */
    public static boolean hasPrivateResults(Map<String, String> config) {
        return !ChecksQuery.namesIn(config).isEmpty();
    }
}
