package dev.millrace.sql.optimize;

import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Node;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The replacement of a node: another node, and the place of each former column in it.
 *
 * @param places {@link #DROPPED} for a column that is left out
 */
record Replacement(Node node, List<Integer> places) {

    static final int DROPPED = -1;

    /** Returns all columns of a node in their order. */
    static Replacement of(Node node) {
        return new Replacement(node, upTo(node.columns().size()));
    }

    /** Returns a replacement whose node has only the kept columns of the former node, in that order. */
    static Replacement keeping(List<Integer> kept, Node former, Node node) {
        return new Replacement(
                node, upTo(former.columns().size()).stream().map(kept::indexOf).toList());
    }

    static List<Expression> columnsOf(Node node) {
        List<Column> columns = node.columns();
        return IntStream.range(0, columns.size())
                .<Expression>mapToObj(
                        at -> new Expression.Reference(at, columns.get(at).type()))
                .toList();
    }

    /** Returns a node with some columns of another one. */
    static Node.Project projection(Node input, List<Integer> kept) {
        List<Column> columns = input.columns();
        return new Node.Project(
                input,
                kept.stream().map(columnsOf(input)::get).toList(),
                kept.stream().map(at -> columns.get(at).name()).toList());
    }

    static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }

    /** Chains two replacements: this one, and then a replacement of its node. */
    Replacement then(Replacement next) {
        return new Replacement(
                next.node,
                places.stream()
                        .map(place -> place == DROPPED ? DROPPED : next.places.get(place))
                        .toList());
    }

    /** Returns a replacement with exactly some columns of the former node, in the given order. */
    Replacement only(List<Integer> kept, Node former) {
        List<Integer> read = kept.stream().map(places::get).toList();
        List<Column> formerColumns = former.columns();
        Node exact = read.equals(upTo(node.columns().size()))
                ? node
                : new Node.Project(
                        node,
                        read.stream().map(columnsOf(node)::get).toList(),
                        kept.stream().map(at -> formerColumns.get(at).name()).toList());
        return keeping(kept, former, exact);
    }

    /** Returns a replacement with exactly the columns of the former node. */
    Replacement whole(Node former) {
        return only(upTo(places.size()), former);
    }
}
