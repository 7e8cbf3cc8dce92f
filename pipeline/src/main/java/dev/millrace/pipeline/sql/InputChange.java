package dev.millrace.pipeline.sql;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.ExpressionText;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The difference between two plans of one query, which only the columns of its input cause.
 *
 * @param columns a phrase for each changed column
 * @param widens whether the new columns read all records so far, and the values keep their meaning
 */
public record InputChange(List<String> columns, boolean widens) {

    /**
     * Compares two configs of a job's connector. Returns nothing if the query, its functions, its settings or the keys of its input differ.
     *
     * @param derived the topics of other queries, which change with those and are left out
     */
    public static Optional<InputChange> of(Map<String, String> before, Map<String, String> after, Set<String> derived) {
        StoredQuery stored = StoredQuery.in(before).orElse(null);
        StoredQuery planned = StoredQuery.in(after).orElse(null);
        if (StoredQuery.hasPrivateResults(before) && StoredQuery.hasPrivateResults(after)) {
            return Optional.of(new InputChange(List.of("the checks or their tables have changed"), true));
        }
        if (stored == null
                || planned == null
                || !stored.text().equals(planned.text())
                || !JavaFunctions.versionIn(stored.json()).equals(JavaFunctions.versionIn(planned.json()))) {
            return Optional.empty();
        }
        QueryPlan former = PlanJson.read(stored.json());
        QueryPlan next = PlanJson.read(planned.json());
        if (!outline(former, derived).equals(outline(next, derived))) {
            return Optional.empty();
        }
        List<Column> formerColumns = columns(former, derived);
        List<Column> nextColumns = columns(next, derived);
        List<String> phrases = new ArrayList<>();
        boolean widens = true;
        for (Column was : formerColumns) {
            Column is = Column.named(was.name(), nextColumns).orElse(null);
            if (is == null || differs(was, is)) {
                phrases.add(was.name() + " was " + typeOf(was) + " and is " + (is == null ? "gone" : typeOf(is)));
                widens &= is != null && widens(was, is);
            }
        }
        nextColumns.stream()
                .filter(column -> Column.named(column.name(), formerColumns).isEmpty())
                .forEach(column -> phrases.add(column.name() + " is new"));
        return Optional.of(new InputChange(phrases, widens));
    }

    /** Returns a phrase for each type and key of a table that may make the results of a plan wrong. A lost column is none of them. */
    public static List<String> misfits(Table planned, Table present) {
        List<String> phrases = new ArrayList<>();
        for (Column was : planned.columns()) {
            Column.named(was.name(), present.columns())
                    .filter(is -> !is.fits(was))
                    .ifPresent(is -> phrases.add("column " + was.name() + " of " + planned.topic()
                            + " has changed from " + typeOf(was) + " to " + typeOf(is)));
        }
        // A former key that contains the present one is still unique.
        if (!planned.key().isEmpty()
                && (present.key().isEmpty() || !planned.key().containsAll(present.key()))) {
            phrases.add("the key of " + planned.topic() + " has changed from " + planned.key() + " to "
                    + (present.key().isEmpty() ? "none" : present.key()));
        }
        return phrases;
    }

    /** Returns all that a plan has from its job and its input, but for the text and the columns. */
    private static List<Object> outline(QueryPlan plan, Set<String> derived) {
        return List.of(
                Optional.ofNullable(plan.graceMs()),
                plan.partitions(),
                StoredQuery.outputsOf(plan),
                Set.copyOf(plan.tables().stream()
                        .map(table -> derived.contains(table.topic()) ? table.topic() : table.withColumns(List.of()))
                        .toList()));
    }

    private static List<Column> columns(QueryPlan plan, Set<String> derived) {
        return plan.tables().stream()
                .filter(table -> !derived.contains(table.topic()))
                .flatMap(table -> table.columns().stream()
                        .map(column -> new Column(
                                table.name() + "." + column.name(),
                                column.type().collated(null),
                                column.mark())))
                .toList();
    }

    private static boolean differs(Column was, Column is) {
        return was.mark() != is.mark()
                || !was.type().withLength(0).equals(is.type().withLength(0))
                || was.type().differsInLength(is.type());
    }

    /** One mistyped number makes a column text, which sorts in another way, and would stay. MySQL's booleans become smallints. */
    private static boolean widens(Column was, Column is) {
        boolean becomesText = was.type().kind() != is.type().kind()
                && Set.of(ValueType.STRING, ValueType.JSON).contains(is.type().kind());
        return was.mark() == Column.Mark.UNTYPED
                || (was.type().kind() == ValueType.BOOLEAN && is.type().kind() == ValueType.INT16)
                || (!becomesText && SqlTypes.wider(is, was).type().equals(is.type()));
    }

    private static String typeOf(Column column) {
        if (column.mark() == Column.Mark.UNTYPED) {
            return "empty";
        }
        if (column.type().length() > 0) {
            return "char(" + column.type().length() + ")";
        }
        return (column.mark() == Column.Mark.PADDED ? "padded " : "") + ExpressionText.of(column.type());
    }

    @Override
    public String toString() {
        return String.join(", ", columns);
    }
}
