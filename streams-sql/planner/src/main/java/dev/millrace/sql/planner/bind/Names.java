package dev.millrace.sql.planner.bind;

import static dev.millrace.sql.planner.algebra.Expressions.map;
import static dev.millrace.sql.planner.algebra.Expressions.only;

import dev.millrace.rows.NearestName;
import dev.millrace.rows.Printable;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.planner.syntax.Term;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Matches and gives names. A name without quotes arrives in lower case, and matches any case. */
final class Names {
    private static final String UNNAMED = "?column?";

    private Names() {}

    /** Returns the candidates with exactly that name, or else those with it in another case. */
    static <T> List<T> matching(String written, Collection<T> candidates, Function<T, String> nameOf) {
        List<T> exact = only(candidates, one -> nameOf.apply(one).equals(written));
        return exact.isEmpty()
                ? only(
                        candidates,
                        one -> inAnyCase(
                                written.split("\\.", -1), nameOf.apply(one).split("\\.", -1)))
                : exact;
    }

    private static boolean inAnyCase(String[] written, String[] name) {
        return written.length == name.length
                && IntStream.range(0, name.length)
                        .allMatch(at ->
                                written[at].equals(name[at]) || written[at].equals(name[at].toLowerCase(Locale.ROOT)));
    }

    /** Returns as many of the last parts of a table's name as the written name has. */
    static String tail(String table, String written) {
        List<String> parts = List.of(table.split("\\.", -1));
        return String.join(
                ".", parts.subList(Math.max(0, parts.size() - written.split("\\.", -1).length), parts.size()));
    }

    /**
     * Returns the tables that {@code schema.table} or {@code database.schema.table} can mean. The database counts only if a source has its name.
     *
     * @param namesSource whether the first part of the written name is a source's
     * @param originOf gives a table's name with its schema, or without one if any fits
     */
    static List<String> inSchema(
            String written, List<String> tables, boolean namesSource, Function<String, String> originOf) {
        // A table's own name may have dots.
        List<String> parts = List.of(written.split("\\.", 3));
        String table = parts.getLast();
        String qualified = parts.get(parts.size() - 2) + "." + table;
        Predicate<String> isOfSource = name -> name.startsWith(parts.get(0) + ".");
        List<String> candidates = tables.stream()
                .distinct()
                .filter(name -> !namesSource || isOfSource.test(name) || (parts.size() == 3 && !name.contains(".")))
                .toList();
        List<String> exact = matching(qualified, candidates, name -> tail(originOf.apply(name), qualified));
        return exact.isEmpty() ? matching(table, candidates, originOf) : exact;
    }

    static SqlException unknown(String thing, String written, Collection<String> known) {
        List<String> names =
                known.stream().filter(name -> !name.isEmpty()).distinct().toList();
        String hint = NearestName.of(written, names)
                .map(near -> " (did you mean '" + near + "'?)")
                .orElse(names.isEmpty() ? "" : ": use one of " + Printable.list(names));
        return new SqlException("no " + thing + " '" + written + "'" + hint);
    }

    /** Returns PostgreSQL's name for a column without AS. */
    static String of(Term term, Function<Term, String> nameOfColumn) {
        String own = ownName(term, nameOfColumn);
        return own != null
                ? own
                : term.is("CAST") ? Casts.nameOf(term.operand(1).text()) : term.is("case") ? "case" : UNNAMED;
    }

    private static @Nullable String ownName(Term term, Function<Term, String> nameOfColumn) {
        return switch (term.function()) {
            case "" -> term instanceof Term.Value ? null : nameOfColumn.apply(term);
            case "CAST", "COLLATE", "item", "FILTER", "OVER" -> ownName(term.operand(0), nameOfColumn);
            case "case" -> ownName(term.operand(term.operands().size() - 1), nameOfColumn);
            case "field" -> term.operand(1).text();
            case "and", "or", "not", "in", "like", "ilike", "similar", "ANY" -> null;
            default -> term.function().matches("\\w+") ? term.function().toLowerCase(Locale.ROOT) : null;
        };
    }

    /** Numbers the repeats of a name, since a result's columns must differ in more than their case. */
    static List<String> distinct(List<String> names) {
        Set<String> taken = new HashSet<>(map(names, name -> name.toLowerCase(Locale.ROOT)));
        Set<String> seen = new HashSet<>();
        return map(names, name -> {
            String lowerCase = name.toLowerCase(Locale.ROOT);
            if (seen.add(lowerCase)) {
                return name;
            }
            int number = 2;
            while (!taken.add(lowerCase + "_" + number)) {
                number++;
            }
            return name + "_" + number;
        });
    }
}
