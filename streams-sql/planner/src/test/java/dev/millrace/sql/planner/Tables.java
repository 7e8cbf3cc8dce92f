package dev.millrace.sql.planner;

import dev.millrace.sql.expression.Evaluators;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.translate.QueryPlans;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tables of a test. Columns are written as in {@code id int, amount numeric(6,2)}. */
public final class Tables implements Catalog {

    /** The name of a query that is no view. */
    public static final String RESULT = "result";

    /** A view whose name begins with this gets no topic. */
    public static final String STEP = "step";

    private final Map<String, Table> tables = new LinkedHashMap<>();
    private List<String> defaultCollations = List.of();

    public Tables with(String name, String columns, boolean changing, String... key) {
        List<Column> parsed = Stream.of(columns.split(",\\s+"))
                .map(column -> column.strip().split(" ", 2))
                .map(parts -> new Column(parts[0], type(parts[1])))
                .toList();
        tables.put(name, new Table(name, name, parsed, List.of(key), changing));
        return this;
    }

    /** Takes the default collation of each database, as in {@code default: en-US-x-icu}. */
    public Tables withDefaults(String... collations) {
        defaultCollations = List.of(collations);
        return this;
    }

    @Override
    public List<String> defaultCollations() {
        return defaultCollations;
    }

    private static SqlType type(String name) {
        if (name.contains(" COLLATE ")) {
            String[] parts = name.split(" COLLATE ", 2);
            return type(parts[0]).collated(parts[1]);
        } else if (name.startsWith("foreign ")) {
            return SqlType.textOf(name.substring("foreign ".length()));
        }
        String[] parts = name.split("[(,)]");
        return parts.length == 1
                ? Functions.type(name)
                : SqlType.decimal(Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }

    /** Returns the value that a literal has in a column. */
    public static Object value(String text, SqlType type) {
        return Evaluators.of(new Expression.Literal(text, type)).evaluate(new Object[0]);
    }

    @Override
    public List<String> names() {
        return List.copyOf(tables.keySet());
    }

    @Override
    public Table table(String name) {
        return tables.get(name);
    }

    public QueryPlan plan(String sql) {
        return plan(sql, null, 1);
    }

    /** Returns the plan as a job gets it, which is from its stored form. */
    public QueryPlan plan(String sql, Long graceMs, int partitions) {
        List<Query> outputs = new CalcitePlanner()
                .plan(sql, RESULT, this).stream()
                        .filter(view -> !view.name().startsWith(STEP))
                        .toList();
        return PlanJson.read(PlanJson.write(QueryPlans.of(outputs, name -> name, graceMs, partitions)));
    }
}
