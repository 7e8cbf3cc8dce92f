package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.zip;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Reference;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.algebra.Relation;
import dev.millrace.sql.planner.algebra.Relation.Order;
import dev.millrace.sql.planner.algebra.Variables;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A query or a part of FROM: a relation, and the named values of each of its rows.
 *
 * @param order that of a subquery's ORDER BY, for the lists and numbers of the query around it
 */
record Rows(Relation relation, List<Field> fields, List<Order> order) {

    Rows(Relation relation, List<Field> fields) {
        this(relation, fields, List.of());
    }

    Rows orderedBy(List<Order> other) {
        return new Rows(relation, fields, other);
    }

    static Rows of(Relation relation, List<String> names, List<? extends Expression> values) {
        return new Rows(
                relation,
                IntStream.range(0, names.size())
                        .mapToObj(at -> new Field(names.get(at), values.get(at)))
                        .toList());
    }

    List<Expression> values() {
        return map(fields, Field::value);
    }

    List<String> names() {
        return map(fields, Field::name);
    }

    /** Returns the values of rows that are {@linkplain #computed computed}. */
    List<Reference> columns() {
        return map(values(), Reference.class::cast);
    }

    /** Makes each value a column of the relation, so that an outer join can set it to null. */
    Rows computed(Variables variables) {
        Set<Reference> present = new HashSet<>(relation.outputs());
        Map<Expression, Reference> added = new LinkedHashMap<>();
        List<Field> columns = map(
                fields,
                field -> field.value() instanceof Reference variable && present.contains(variable)
                        ? field
                        : field.with(added.computeIfAbsent(
                                field.value(), value -> variables.create(field.name(), value.type()))));
        return new Rows(relation.extend(zip(List.copyOf(added.values()), List.copyOf(added.keySet()))), columns, order);
    }

    /** Names the table and its first columns. */
    Rows as(String table, List<String> names) {
        if (names.size() > fields.size()) {
            throw new SqlException("'%s' has %d columns and %d names for them: remove some"
                    .formatted(table, fields.size(), names.size()));
        }
        Iterator<String> given = names.iterator();
        return new Rows(
                relation,
                map(
                        fields,
                        field -> new Field(
                                table,
                                given.hasNext() ? given.next() : field.name(),
                                field.value(),
                                false,
                                field.key())),
                order);
    }
}
