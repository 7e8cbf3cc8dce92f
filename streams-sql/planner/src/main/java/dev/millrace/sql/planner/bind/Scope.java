package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.call;
import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.expression.Functions;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The columns and the queries of WITH that a part of a query can name. Inner names hide outer ones. */
record Scope(List<Field> fields, @Nullable Scope outer, Map<String, Supplier<Rows>> queries) {
    static final Scope EMPTY = new Scope(List.of(), null, Map.of());

    /** A whole row is used, but an outer join has not recorded whether it is present. */
    static final class UnmarkedRowException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    Scope inner(List<Field> others) {
        return new Scope(others, this, queries);
    }

    Scope with(String name, Supplier<Rows> query) {
        Map<String, Supplier<Rows>> all = new LinkedHashMap<>(queries);
        all.put(name, query);
        return new Scope(fields, outer, all);
    }

    /** Returns this level's columns of a table; for an empty name, those that need no table. */
    List<Field> columnsOf(String table) {
        return table.isEmpty()
                ? only(fields, field -> !field.qualifiedOnly())
                : Names.matching(table, fields, field -> Names.tail(field.table(), table));
    }

    /** Finds a column of this level. */
    @Nullable
    Field find(String table, String name) {
        List<Field> found = Names.matching(name, columnsOf(table), Field::name);
        if (found.size() > 1) {
            throw new SqlException(
                    "the column '" + name + "' is ambiguous: put its table's name before it, or rename one with AS");
        }
        return found.isEmpty() ? null : found.get(0);
    }

    /** Resolves the parts of a table's name, a column, and fields inside of it. A table alone, or with a star, is its whole row. */
    Field resolve(List<String> parts) {
        List<Scope> levels = new ArrayList<>();
        for (Scope level = this; level != null; level = level.outer) {
            levels.add(level);
        }
        for (int split = parts.size() - 1; split >= 0; split--) {
            String table = String.join(".", parts.subList(0, split));
            for (Scope level : levels) {
                Field found = level.find(table, parts.get(split));
                if (found != null) {
                    for (String member : parts.subList(split + 1, parts.size())) {
                        found = member(found.value(), member);
                    }
                    return found;
                } else if (split > 0 && !level.columnsOf(table).isEmpty()) {
                    if (parts.get(split).matches("\\*?")) {
                        return row(parts.get(split - 1), level.columnsOf(table));
                    }
                    throw Names.unknown("column", parts.get(split), map(level.columnsOf(table), Field::name));
                }
            }
        }
        List<Field> all =
                levels.stream().flatMap(level -> level.fields.stream()).toList();
        String first = parts.get(0);
        List<Field> whole = only(all, field -> field.table().equals(first));
        if (parts.size() == 1 && whole.size() == 1 && whole.get(0).name().equals(TableFunctions.JSON_ELEMENT)) {
            return new Field(first, whole.get(0).value());
        }
        for (Scope level : levels) {
            if (parts.size() == 1 && !level.columnsOf(first).isEmpty()) {
                return row(first, level.columnsOf(first));
            }
        }
        throw parts.size() == 1
                ? Names.unknown("column", first, map(all, Field::name))
                : Names.unknown("alias", first, map(all, Field::table));
    }

    private static Field row(String table, List<Field> columns) {
        List<String> names = map(columns, Field::name);
        Field first = columns.get(0);
        Expression present = first.present();
        if (columns.stream().anyMatch(column -> !column.table().equals(first.table()))) {
            throw new SqlException("the table '" + table + "' is ambiguous: give it another name with AS");
        } else if (Set.copyOf(names).size() < names.size()) {
            throw new SqlException("the row '" + table + "' has two columns with one name: rename one with AS");
        } else if (present == null) {
            throw new UnmarkedRowException();
        } else if (present.equals(Field.NO_ROW)) {
            return new Field(table, first.value());
        }
        Expression row = Functions.row(names, map(columns, Field::value));
        Expression value =
                present.equals(Field.ALWAYS) ? row : call("case", present, row, new Literal(null, row.type()));
        return new Field("", table, value, false, first.key());
    }

    static Field member(Expression struct, String written) {
        List<String> known = map(struct.type().members(), Column::name);
        List<String> found = Names.matching(written, known, name -> name);
        if (found.size() != 1 && struct.type().kind() == ValueType.STRUCT) {
            throw Names.unknown("field", written, known);
        }
        String name = found.isEmpty() ? written : found.get(0);
        return new Field(name, call("field", struct, new Literal(name, SqlType.of(ValueType.STRING))));
    }
}
