package dev.millrace.pipeline.sql;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Catalog;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Query;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.SqlType;
import dev.millrace.sql.plan.Table;
import dev.millrace.sql.translate.QueryPlans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines a pipeline's checks into one query. For each check, its result has a row with the number of the check's rows, and the first of those
 * rows as text. So the result stays small, however many rows fail.
 */
public final class ChecksQuery {
    /** The job's setting with the names of its checks. */
    public static final String NAMES = "checks";

    /** The job's setting with the names of those whose rows are a warning, and no trouble. */
    public static final String WARNINGS = "warning.checks";

    private static final List<String> COLUMNS = List.of("name", "failures", "example");
    private static final int EXAMPLES_MAX = 5;
    private static final String EXAMPLE_CHARS_MAX = "300";

    private ChecksQuery() {}

    /** Returns the checks that a connector computes; none unless it is the job of a pipeline's checks. */
    public static List<String> namesIn(Map<String, String> config) {
        return config.containsKey(SqlJob.TEXT_SETTING)
                ? ConnectorDefinition.list(config.get(AbstractJobConnector.SETTINGS_PREFIX + NAMES))
                : List.of();
    }

    /** Returns a check's name among the tables. No topic has a blank in its name. */
    public static String title(String check) {
        return "check " + check;
    }

    /** Returns the tables that each check of a plan reads, by its title. */
    static Map<String, List<Table>> inputsIn(QueryPlan plan, List<String> names) {
        QueryPlan.View all = plan.views().get(0);
        Map<String, Node> rows = new HashMap<>();
        all.root().inputs().forEach(input -> collectChecks(input, rows));
        Map<String, List<Table>> inputs = new LinkedHashMap<>();
        for (String name : names) {
            // Both are settings, which may have been edited apart.
            Node check = rows.get(name);
            if (check != null) {
                inputs.put(title(name), QueryPlans.tablesOf(check));
            }
        }
        return inputs;
    }

    /** Finds the nodes that put a check's name before its rows. In the plans of earlier releases, they are the inputs of the root. */
    private static void collectChecks(Node node, Map<String, Node> byName) {
        if (node instanceof Node.Project project && project.values().getFirst() instanceof Expression.Literal name) {
            byName.put(String.valueOf(name.text()), node);
        } else {
            node.inputs().forEach(input -> collectChecks(input, byName));
        }
    }

    /** Plans the text of the checks' job, in which each check follows a comment with its name. */
    public static Query plan(String topic, String text, List<String> names, Catalog catalog) {
        List<Query> checks = new ArrayList<>();
        String rest = text;
        for (int i = 0; i < names.size(); i++) {
            int end = i + 1 == names.size() ? rest.length() : rest.indexOf("\n-- " + names.get(i + 1) + "\n") + 1;
            Query check = QueryPlanners.get()
                    .plan(rest.substring(0, end), title(names.get(i)), catalog)
                    .get(0);
            checks.add(new Query(names.get(i), 1, check.root()));
            rest = rest.substring(end);
        }
        return of(topic, checks);
    }

    /** All checks share one count and one ranking, since a project may have hundreds, and each store has a topic. */
    public static Query of(String topic, List<Query> checks) {
        var name = new Expression.Reference(0, SqlType.of(ValueType.STRING));
        var example = new Expression.Reference(1, SqlType.of(ValueType.STRING));
        var rows = new Node.Union(checks.stream().map(ChecksQuery::namedTexts).toList());
        // Each check gets a row with a null example, so a passing check still has a group, with the count 0.
        var blanks = new Node.Values(
                rows.columns(),
                checks.stream()
                        .map(check -> List.of(text(check.name()), text(null)))
                        .toList());
        var failures = new Column("failures", SqlType.of(ValueType.INT64));
        var counts = new Aggregate(
                new Node.Union(List.of(rows, blanks)),
                List.of(0),
                List.of(new Aggregate.Call(Aggregate.Kind.COUNT, 1, false, null, failures, null)));
        var byText = new Rank.Order(1, false, false);
        var first = new Rank(rows, List.of(0), List.of(byText), Rank.Kind.ROW_NUMBER, 1, EXAMPLES_MAX, null);
        Expression count = new Expression.Reference(1, failures.type());
        Expression noCount = new Expression.Literal(null, failures.type());
        return new Query(
                topic,
                1,
                new Node.Union(List.of(
                        new Node.Project(counts, List.of(name, count, text(null)), COLUMNS),
                        new Node.Project(first, List.of(name, noCount, example), COLUMNS))));
    }

    private static Node namedTexts(Query check) {
        Expression example = new Expression.Reference(0, SqlType.of(ValueType.STRING));
        return new Node.Project(textsOf(check), List.of(text(check.name()), example), List.of("name", "example"));
    }

    /** Returns the rows of a check as texts. A row on which the check can't be computed is one of them, with its error. */
    private static Node textsOf(Query check) {
        var guarded = new GuardedQuery(check.root());
        List<Node> texts = new ArrayList<>(List.of(textOfEach(guarded.root(), List.of())));
        guarded.failures().forEach(failed -> texts.add(textOfEach(failed.rows(), List.of(text(": "), failed.error()))));
        return texts.size() == 1 ? texts.get(0) : new Node.Union(texts);
    }

    private static Node textOfEach(Node rows, List<Expression> ending) {
        List<Expression> pieces = Stream.concat(Stream.of(rowText(rows.columns())), ending.stream())
                .toList();
        return new Node.Project(rows, List.of(Functions.call("concat", pieces)), List.of("example"));
    }

    /** Returns the expression of a text such as {@code id=7, count=-1}. */
    private static Expression rowText(List<Column> columns) {
        List<Expression> pieces = new ArrayList<>(List.of(text("")));
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            Expression value = Functions.cast(new Expression.Reference(i, column.type()), SqlType.of(ValueType.STRING));
            pieces.add(text((i == 0 ? "" : ", ") + column.name() + "="));
            pieces.add(Functions.call("coalesce", List.of(value, text("null"))));
        }
        return Functions.call("left", List.of(Functions.call("concat", pieces), Functions.number(EXAMPLE_CHARS_MAX)));
    }

    private static Expression text(@Nullable String value) {
        return new Expression.Literal(value, SqlType.of(ValueType.STRING));
    }
}
