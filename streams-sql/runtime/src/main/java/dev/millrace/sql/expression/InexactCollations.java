package dev.millrace.sql.expression;

import dev.millrace.rows.Printable;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Timed;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the results of a plan that depend on a collation which it does not follow exactly, or on the database's language. */
public final class InexactCollations {

    /** These search by code points, and so miss what a nondeterministic collation takes for equal. */
    private static final Set<String> SEARCHES =
            Set.of("like ilike similar ~ !~ regexp_like position strpos starts_with array_remove".split(" "));

    private final Set<Node> visited = new HashSet<>();

    /** The columns with their views, by the end of their warning. */
    private final Map<String, Set<String>> places = new LinkedHashMap<>();

    private InexactCollations() {}

    /** Returns a line for each collation. It names the first view that has a use, and not those that read that view. */
    public static List<String> warnings(QueryPlan plan) {
        var search = new InexactCollations();
        plan.views().forEach(view -> search.visit(view.root(), view.result().name()));
        return search.places.entrySet().stream()
                .map(found -> "the result for "
                        + Printable.list(found.getValue())
                        + " may differ from the database's, since " + found.getKey())
                .toList();
    }

    private void visit(Node node, String view) {
        if (!visited.add(node)) {
            return;
        }
        node.inputs().forEach(input -> visit(input, view));
        List<Column> read = node.inputs().stream()
                .flatMap(input -> input.columns().stream())
                .toList();
        List<Expression> computed = switch (node) {
            case Node.Project project -> project.values();
            case Node.Filter filter -> List.of(filter.condition());
            case Node.Unnest unnest -> List.of(unnest.array());
            case Timed timed -> List.of(timed.value());
            case Join join -> Stream.ofNullable(join.condition()).toList();
            default -> List.of();
        };
        computed.forEach(value -> visit(value, read, view));
        if (node instanceof Recursion.Levels levels && levels.distinct()) {
            for (int at = 0; at < read.size(); at++) {
                noteSearch(new Reference(at, read.get(at).type()), "UNION in WITH RECURSIVE", read, view);
            }
        }
    }

    private void visit(Expression value, List<Column> read, String view) {
        if (!(value instanceof Call call) || call.arguments().isEmpty()) {
            return;
        }
        Expression first = call.arguments().getFirst();
        Collation collation = Collation.of(first.type());
        if (Set.of(ComparisonKeys.KEY, ComparisonKeys.KEY_AND_VALUE).contains(call.function())
                && !collation.isExact()) {
            noteCollation(
                    first, collation.hasRules() ? "is followed only approximately" : "is not followed", read, view);
        } else if (SEARCHES.contains(call.function())) {
            call.arguments().forEach(text -> noteSearch(text, call.function(), read, view));
        } else if (call.function().matches("to_(char|date|timestamp)")
                && call.arguments().getLast() instanceof Expression.Literal format
                && TimeFormat.isTranslated(String.valueOf(format.text()))) {
            note(call, "TM gives English names, whatever its lc_time is; write FM if you want those", read, view);
        }
        call.arguments().forEach(argument -> visit(argument, read, view));
    }

    private void noteSearch(Expression text, String use, List<Column> read, String view) {
        Collation collation = Collation.of(text.type());
        // A collation of MySQL that only pads does not do so in a search.
        if (!collation.isDeterministic() && !collation.equals(Collation.PADDED)) {
            noteCollation(text, "is not followed by " + use, read, view);
        }
    }

    private void noteCollation(Expression text, String failure, List<Column> read, String view) {
        if (!Evaluators.isConstant(text)) {
            String collation =
                    String.valueOf(Types.element(text.type()).collation()).replaceFirst(".*: ", "");
            String end = "the collation " + collation + " " + failure
                    + "; choose the rule yourself, as with COLLATE \"C\" or COLLATE \"en-US-x-icu\" behind the value";
            note(text, end, read, view);
        }
    }

    private void note(Expression value, String end, List<Column> read, String view) {
        places.computeIfAbsent(end, _ -> new LinkedHashSet<>())
                .add(ExpressionText.of(value, read) + " in view " + view);
    }
}
