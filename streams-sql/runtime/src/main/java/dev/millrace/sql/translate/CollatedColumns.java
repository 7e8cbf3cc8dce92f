package dev.millrace.sql.translate;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ComparisonKeys;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.Node;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Pairs a column of text with that of its {@linkplain ComparisonKeys comparison key}. Where one of them is unique, so is the other. */
final class CollatedColumns {

    private CollatedColumns() {}

    /** Returns the column that has the text of a key; for any other column, that one. */
    static int textOf(Node node, int column) {
        ColumnOrigin key = ColumnOrigin.of(node, column);
        Expression text = textIn(key.node(), key.column());
        if (text == null || !(key.node() instanceof Node.Project project)) {
            return column;
        }
        ColumnOrigin wanted = text instanceof Reference read
                ? ColumnOrigin.of(project.input(), read.column())
                : new ColumnOrigin(project, project.values().indexOf(text), "", false);
        return IntStream.range(0, node.columns().size())
                .filter(at -> {
                    ColumnOrigin other = ColumnOrigin.of(node, at);
                    return other.column() == wanted.column()
                            && other.sides().equals(key.sides() + wanted.sides())
                            && other.node().equals(wanted.node());
                })
                .findFirst()
                .orElse(column);
    }

    /** Returns the column that shows one of an aggregate's groups: the least text of a key, or else the group itself. */
    static int shownOf(Aggregate aggregate, int group) {
        int key = aggregate.groups().get(group);
        int text = textOf(aggregate.input(), key);
        int least = aggregate.calls().stream()
                .map(call -> call.kind() == Aggregate.Kind.MIN && call.filter() == null ? call.argument() : null)
                .toList()
                .indexOf(text);
        return least < 0 || text == key ? group : aggregate.groups().size() + least;
    }

    /** Returns the position of the key for a column of the input, or else another. Groups by code points are not unique by their keys. */
    static int keyIn(Node.Project project, int column, int otherwise) {
        return IntStream.range(0, project.values().size())
                .filter(at -> textIn(project, at) instanceof Reference read && read.column() == column)
                .filter(at -> !ColumnOrigin.of(project.input(), column).grouped())
                .findFirst()
                .orElse(otherwise);
    }

    private static @Nullable Expression textIn(Node node, int column) {
        return node instanceof Node.Project project
                        && project.values().get(column) instanceof Expression.Call call
                        && call.function().equals(ComparisonKeys.KEY)
                        && call.arguments().getFirst().type().kind() == ValueType.STRING
                ? call.arguments().getFirst()
                : null;
    }
}
