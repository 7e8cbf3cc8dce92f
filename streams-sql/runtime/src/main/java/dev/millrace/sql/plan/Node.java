package dev.millrace.sql.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.millrace.rows.type.ValueType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A relational operator. Numbers are positions among the columns of its input. Equal nodes of a plan are computed once.
 *
 * <p>Views that read the same views make a graph whose paths may be exponentially many. So code that goes through a plan visits each node
 * once, as {@link #inOrder} does, and the hash of a node with several inputs follows only the first.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(Node.Scan.class),
    @JsonSubTypes.Type(Node.Values.class),
    @JsonSubTypes.Type(Node.Filter.class),
    @JsonSubTypes.Type(Node.Project.class),
    @JsonSubTypes.Type(Node.Unnest.class),
    @JsonSubTypes.Type(Node.Union.class),
    @JsonSubTypes.Type(Index.class),
    @JsonSubTypes.Type(Join.class),
    @JsonSubTypes.Type(Aggregate.class),
    @JsonSubTypes.Type(Rank.class),
    @JsonSubTypes.Type(Over.class),
    @JsonSubTypes.Type(Timed.class),
    @JsonSubTypes.Type(Recursion.class),
    @JsonSubTypes.Type(Recursion.Levels.class),
    @JsonSubTypes.Type(Window.class),
    @JsonSubTypes.Type(Session.class)
})
public sealed interface Node permits Node.Scan, Node.Values, Node.Union, Node.Unary, Join, Recursion {

    List<Column> columns();

    List<Node> inputs();

    /** Returns some nodes and all below them, each once and after its inputs. */
    static SequencedSet<Node> inOrder(List<Node> roots) {
        SequencedSet<Node> nodes = new LinkedHashSet<>();
        roots.forEach(root -> collect(root, nodes));
        return nodes;
    }

    private static void collect(Node node, Set<Node> nodes) {
        if (!nodes.contains(node)) {
            node.inputs().forEach(input -> collect(input, nodes));
            nodes.add(node);
        }
    }

    /** Returns whether this node or one below it meets a condition. */
    default boolean contains(Predicate<Node> wanted) {
        return inOrder(List.of(this)).stream().anyMatch(wanted);
    }

    /** Returns whether the times or the order of events matter to this node or to one below it. */
    default boolean dependsOnEventTime() {
        return contains(node -> node instanceof Window
                || node instanceof Session
                || (node instanceof Join join && (join.lookup() || join.interval() != null)));
    }

    /** A node with one input. Unless it says otherwise, it has the input's columns, and adds its own behind them. */
    sealed interface Unary extends Node
            permits Filter, Project, Unnest, Index, Aggregate, Rank, Over, Window, Session, Timed, Recursion.Levels {

        Node input();

        default List<Column> added() {
            return List.of();
        }

        @Override
        default List<Column> columns() {
            return Stream.concat(input().columns().stream(), added().stream()).toList();
        }

        @Override
        default List<Node> inputs() {
            return List.of(input());
        }
    }

    /** @param table with only the columns that are read */
    record Scan(Table table) implements Node {
        @Override
        public List<Column> columns() {
            return table.columns();
        }

        @Override
        public List<Node> inputs() {
            return List.of();
        }
    }

    record Values(List<Column> columns, List<List<Expression>> rows) implements Node {
        @Override
        public List<Node> inputs() {
            return List.of();
        }
    }

    record Filter(Node input, Expression condition) implements Unary {}

    record Project(Node input, List<Expression> values, List<String> names) implements Unary {
        @Override
        public List<Column> columns() {
            return IntStream.range(0, values.size())
                    .mapToObj(at -> new Column(names.get(at), values.get(at).type()))
                    .toList();
        }
    }

    /**
     * Repeats a row for each element of an array, and adds the element and its position from 1.
     *
     * @param outer whether a row without elements stays, with nulls
     */
    record Unnest(Node input, Expression array, boolean outer) implements Unary {
        @Override
        public List<Column> added() {
            return List.of(array.type().members().get(0), new Column("ordinality", SqlType.of(ValueType.INT64)));
        }
    }

    /** {@code UNION ALL} of inputs with equal types. */
    record Union(List<Node> inputs) implements Node {
        @Override
        public List<Column> columns() {
            return inputs.get(0).columns();
        }

        @Override
        public int hashCode() {
            return 31 * inputs.size() + inputs.getFirst().hashCode();
        }
    }
}
