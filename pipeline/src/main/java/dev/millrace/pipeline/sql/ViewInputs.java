package dev.millrace.pipeline.sql;

import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.translate.QueryPlans;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Finds the topics that each view of a deployed query reads. Thread-safe. */
public final class ViewInputs {
    /** Each verdict asks for them, and a plan may be large. An entry ends with its config. */
    private static final Map<Map<String, String>, Map<String, List<String>>> KNOWN =
            Collections.synchronizedMap(new WeakHashMap<>());

    private ViewInputs() {}

    /** Returns the inputs by the view's topic or the check's title, in the order of the views; nothing for any other connector. */
    public static Map<String, List<String>> of(Map<String, String> config) {
        return config.containsKey(SqlJob.PLAN_SETTING) ? KNOWN.computeIfAbsent(config, ViewInputs::read) : Map.of();
    }

    private static Map<String, List<String>> read(Map<String, String> config) {
        Map<String, List<String>> inputs = new LinkedHashMap<>();
        StoredQuery.in(config)
                .ifPresent(query -> tablesOf(config, PlanJson.read(query.json()))
                        .forEach((view, tables) -> inputs.put(
                                view, tables.stream().map(Table::topic).toList())));
        return Collections.unmodifiableMap(inputs);
    }

    /** Like {@link #of}, with the columns that each view reads. */
    public static Map<String, List<Table>> tablesOf(Map<String, String> config, QueryPlan plan) {
        List<String> checks = ChecksQuery.namesIn(config);
        if (!checks.isEmpty()) {
            return ChecksQuery.inputsIn(plan, checks);
        }
        Map<String, List<Table>> tables = new LinkedHashMap<>();
        plan.views().forEach(view -> tables.put(view.result().topic(), QueryPlans.tablesOf(view.root())));
        return tables;
    }
}
