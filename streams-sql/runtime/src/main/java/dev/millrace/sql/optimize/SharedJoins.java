package dev.millrace.sql.optimize;

import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes one join of those that differ only in their columns. Each view was planned with the columns that it needs. Here joins and filters get
 * all columns of their inputs, so that equal ones are equal nodes. {@link UnusedColumns} then keeps the columns that any of the views needs.
 */
final class SharedJoins {

    /** Joins of joins could double their columns at each level. A wider one stays as it was planned. */
    private static final int COLUMNS_MAX = 1000;

    private SharedJoins() {}

    static List<Node> merge(List<Node> roots) {
        Map<String, Table> tables =
                QueryPlan.tablesBelow(roots).stream().collect(Collectors.toMap(Table::topic, table -> table));
        return PlanRewrite.of(roots, (node, inputs) -> switch (node) {
            case Node.Scan scan -> {
                Table table = requireNonNull(tables.get(scan.table().topic()));
                yield new Replacement(
                        new Node.Scan(table),
                        scan.columns().stream().map(table.columns()::indexOf).toList());
            }
            case Node.Project project
            when selectsOnly(project) -> {
                List<Integer> read = project.values().stream()
                        .map(value -> ((Expression.Reference) value).column())
                        .toList();
                yield new Replacement(project.input(), read).then(inputs.getFirst());
            }
            case Node.Project _, Node.Filter _ -> NodeCopy.onReplacements(node, inputs);
            case Join _ when widthOf(inputs) <= COLUMNS_MAX -> NodeCopy.onReplacements(node, inputs);
            default ->
                NodeCopy.onReplacements(
                        node,
                        IntStream.range(0, inputs.size())
                                .mapToObj(
                                        at -> inputs.get(at).whole(node.inputs().get(at)))
                                .toList());
        });
    }

    private static boolean selectsOnly(Node.Project project) {
        return project.values().stream().allMatch(Expression.Reference.class::isInstance);
    }

    private static int widthOf(List<Replacement> inputs) {
        return inputs.stream().mapToInt(input -> input.node().columns().size()).sum();
    }
}
