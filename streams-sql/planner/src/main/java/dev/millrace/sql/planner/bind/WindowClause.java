package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.concat;
import static dev.millrace.sql.planner.algebra.Expressions.only;
import static java.util.Objects.requireNonNull;

import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.syntax.Term;
import dev.millrace.sql.planner.syntax.Terms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWindow;
import org.jspecify.annotations.Nullable;

/** A window as it is written, with the parts that it takes from a named one. */
record WindowClause(
        List<Term> partition, List<Term> order, @Nullable Term frame) {

    /** Reads the clause WINDOW. */
    static Map<String, WindowClause> byName(List<SqlNode> definitions) {
        Map<String, WindowClause> named = new LinkedHashMap<>();
        for (SqlNode definition : definitions) {
            String name = requireNonNull(((SqlWindow) definition).getDeclName()).getSimple();
            if (named.put(name, of(Terms.of(definition), named)) != null) {
                throw new SqlException("the window '" + name + "' is defined twice: rename one")
                        .at(Terms.lineOf(definition));
            }
        }
        return named;
    }

    static WindowClause of(Term window, Map<String, WindowClause> named) {
        if (window instanceof Term.Name name) {
            return find(name.last(), window, named);
        }
        List<Term> items = window.operand(1).operands();
        var own = new WindowClause(
                window.operand(0).operands(),
                only(items, item -> !item.is("FRAME")),
                items.stream().filter(item -> item.is("FRAME")).findAny().orElse(null));
        Term name = window.operand(2);
        if (name.text().isEmpty()) {
            return own;
        }
        WindowClause base = find(name.text(), name, named);
        if (!own.partition.isEmpty() || (!own.order.isEmpty() && !base.order.isEmpty()) || base.frame != null) {
            throw name.refusal("only a missing order and a missing frame can be added to the window '" + name.text()
                    + "': write the window out");
        }
        return new WindowClause(base.partition, concat(base.order, own.order), own.frame);
    }

    private static WindowClause find(String name, Term place, Map<String, WindowClause> named) {
        WindowClause found = named.get(name);
        if (found == null) {
            throw Names.unknown("window", name, named.keySet()).at(place.line());
        }
        return found;
    }

    boolean isWholePartition() {
        return order.isEmpty() && frame == null;
    }
}
