package dev.millrace.sql.planner.syntax;

import static dev.millrace.sql.planner.syntax.Terms.call;

import dev.millrace.sql.expression.Functions;
import java.util.ArrayList;
import java.util.List;

/** Turns the terms that PostgreSQL prints for a view back into those that its author wrote. */
final class PrintedTerms {

    private PrintedTerms() {}

    /** Restores LIKE from {@code ~~}, and SIMILAR TO from {@code ~ similar_to_escape(p)}. Other operators stay. */
    static Term pattern(Term term) {
        String sign = term.function();
        Term pattern = term.operand(1);
        boolean isSimilar = sign.matches("!?~") && pattern.is("similar_to_escape");
        if (!isSimilar && !sign.contains("~~")) {
            return term;
        }
        List<Term> operands =
                new ArrayList<>(isSimilar || pattern.is("like_escape") ? pattern.operands() : List.of(pattern));
        operands.add(0, term.operand(0));
        Term test = new Term.Call(isSimilar ? "similar" : sign.endsWith("*") ? "ilike" : "like", operands, term.line());
        return sign.startsWith("!") ? call("not", test) : test;
    }

    /** Compares two terms, and drops the casts of an enum's labels, as in {@code rating = 'PG'::mpaa_rating}. */
    static Term comparison(String function, Term left, Term right) {
        List<Term> items = right.is("array") ? right.operands() : List.of(right);
        if (!items.stream().allMatch(PrintedTerms::isLabel)) {
            return isLabel(left) && !function.equals("= any")
                    ? comparison(function, right, left)
                    : call(function, left, right);
        }
        List<Term> labels = items.stream().map(item -> item.operand(0)).toList();
        return call(
                function,
                call(Functions.AS_ENUM, left, items.get(0).operand(1)),
                right.is("array") ? new Term.Call("array", labels, right.line()) : labels.get(0));
    }

    /** Restores {@code a IS NOT DISTINCT FROM b}, which a join can take as its key, from {@code NOT a IS DISTINCT FROM b}. Other negations stay. */
    static Term negation(Term not) {
        Term negated = not.operand(0);
        return negated.is("is distinct from")
                ? new Term.Call("is not distinct from", negated.operands(), not.line())
                : new Term.Call("not", not.operands(), not.line());
    }

    /** Casts a term, but not a whole row to its own type, as in {@code o.*::orders}. */
    static Term cast(Term value, Term type) {
        return value instanceof Term.Name name && name.last().equals("*") && !Functions.isType(type.text())
                ? value
                : call("CAST", value, type);
    }

    private static boolean isLabel(Term term) {
        return term.is("CAST")
                && term.operands().size() == 2
                && term.operand(0) instanceof Term.Value
                && !Functions.isType(term.operand(1).text());
    }
}
