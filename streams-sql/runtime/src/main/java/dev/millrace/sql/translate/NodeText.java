package dev.millrace.sql.translate;

import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Aggregate;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Index;
import dev.millrace.sql.plan.Join;
import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.sql.plan.Recursion;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Timed;
import dev.millrace.sql.plan.Window;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says in SQL's words what a node does. */
final class NodeText {

    private static final int NAME_LENGTH_MAX = 80;

    private NodeText() {}

    /** Returns the name of the node's operator, for graphs and messages. */
    static String name(Node node) {
        String text = of(node);
        return text.codePointCount(0, text.length()) <= NAME_LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, NAME_LENGTH_MAX - 1)) + "…";
    }

    static String of(Node node) {
        return text(node).replaceAll("\\p{Cc}", " ").strip();
    }

    private static String text(Node node) {
        if (node instanceof Node.Scan scan) {
            return scan.table().name() + " (" + list(scan.columns(), Column::name) + ")";
        } else if (node instanceof Node.Values values) {
            return "VALUES "
                    + list(values.rows(), row -> "(" + list(row, value -> ExpressionText.of(value, List.of())) + ")");
        } else if (node instanceof Join join) {
            return ofJoin(join);
        } else if (node instanceof Recursion recursion) {
            return (recursion.levels().distinct() ? "UNION" : "UNION ALL") + " of the levels of "
                    + recursion.levels().name();
        } else if (node instanceof Recursion.Levels levels) {
            return "WITH RECURSIVE " + levels.name();
        } else if (node instanceof Timed timed) {
            return "at present: " + timed.name();
        }
        return node instanceof Node.Unary unary ? ofUnary(unary, unary.input().columns()) : "UNION ALL";
    }

    private static String ofUnary(Node.Unary node, List<Column> input) {
        Function<Integer, String> name = column -> input.get(column).name();
        if (node instanceof Node.Filter filter) {
            return (filter.input() instanceof Aggregate ? "HAVING " : "WHERE ")
                    + ExpressionText.of(filter.condition(), input);
        } else if (node instanceof Node.Project project) {
            return "SELECT "
                    + list(
                            IntStream.range(0, project.names().size()).boxed().toList(),
                            at -> as(
                                    ExpressionText.of(project.values().get(at), input),
                                    project.names().get(at)));
        } else if (node instanceof Index index) {
            return "INDEX" + clause(" BY ", list(index.keys(), name));
        } else if (node instanceof Node.Unnest unnest) {
            return "UNNEST(" + ExpressionText.of(unnest.array(), input) + ")";
        } else if (node instanceof Aggregate aggregate) {
            return aggregate.calls().isEmpty()
                    ? "DISTINCT " + list(aggregate.groups(), name)
                    : list(aggregate.calls(), call -> ofCall(call, name))
                            + clause(" GROUP BY ", list(aggregate.groups(), name));
        } else if (node instanceof Rank rank) {
            return lower(rank.kind()) + "()" + ofWindow(rank.groups(), rank.order(), name) + " "
                    + (rank.first() == 1 ? "<= " : "BETWEEN " + rank.first() + " AND ") + rank.last();
        } else if (node instanceof Over over) {
            return list(over.calls(), call -> ofCall(call, name)) + ofWindow(over.groups(), over.order(), name);
        } else if (node instanceof Window window) {
            boolean hops = window.slideMs() != window.sizeMs();
            return (hops ? "HOP(" : "TUMBLE(") + name.apply(window.time()) + ", "
                    + (hops ? duration(window.slideMs()) + ", " : "") + duration(window.sizeMs()) + ")";
        }
        var session = (Session) node;
        return "SESSION(" + name.apply(session.time()) + ", " + duration(session.gapMs()) + ")"
                + clause(" PARTITION BY ", list(session.groups(), name));
    }

    private static String ofWindow(List<Integer> groups, List<Rank.Order> order, Function<Integer, String> name) {
        String window = clause("PARTITION BY ", list(groups, name))
                + clause(
                        " ORDER BY ",
                        list(order, part -> name.apply(part.column()) + (part.descending() ? " DESC" : "")));
        return " OVER (" + window.strip() + ")";
    }

    private static String ofCall(Over.Call call, Function<Integer, String> name) {
        return call.result().name() + (call.argument() == null ? "" : " of " + name.apply(call.argument()));
    }

    private static String ofCall(Aggregate.Call call, Function<Integer, String> name) {
        return lower(call.kind()) + "(" + (call.distinct() ? "DISTINCT " : "")
                + (call.argument() == null ? "*" : name.apply(call.argument())) + ")"
                + (call.filter() == null ? "" : " FILTER (WHERE " + name.apply(call.filter()) + ")");
    }

    private static String ofJoin(Join join) {
        List<Column> left = join.left().columns();
        List<Column> right = join.right().columns();
        Stream<String> keys = join.keys().stream()
                .map(key -> left.get(key.left()).name()
                        + (key.nullsMatch() ? " IS NOT DISTINCT FROM " : " = ")
                        + right.get(key.right()).name());
        String on = Stream.concat(
                        keys,
                        Stream.ofNullable(join.condition())
                                .map(condition -> ExpressionText.of(condition, join.bothColumns())))
                .collect(Collectors.joining(" AND "));
        String kind = switch (join.kind()) {
            case INNER -> on.isEmpty() ? "CROSS JOIN" : "JOIN";
            case SEMI -> "EXISTS";
            case ANTI -> "NOT EXISTS";
            default -> join.kind() + " JOIN";
        };
        return kind + (join.lookup() ? " FOR SYSTEM_TIME" : "") + clause(" ON ", on);
    }

    private static String as(String value, String name) {
        return value.equals(name) || value.equals('"' + name + '"') ? name : value + " AS " + name;
    }

    private static String clause(String words, String content) {
        return content.isEmpty() ? "" : words + content;
    }

    private static String duration(long lengthMs) {
        return lower(Duration.ofMillis(lengthMs)).substring("PT".length());
    }

    private static String lower(Object value) {
        return value.toString().toLowerCase(Locale.ROOT);
    }

    static <T> String list(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }
}
