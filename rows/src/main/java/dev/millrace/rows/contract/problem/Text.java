package dev.millrace.rows.contract.problem;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A sentence whose settings, tables and rows stay typed, so that a front end can word them without parsing. */
public record Text(List<Term> terms) {
    public static final Text EMPTY = new Text(List.of());

    /** Joins terms and texts. Any other value becomes plain words. */
    public static Text of(@Nullable Object... parts) {
        List<Term> terms = new ArrayList<>();
        for (Object part : parts) {
            if (part instanceof Text text) {
                terms.addAll(text.terms);
            } else {
                terms.add(part instanceof Term term ? term : new Term.Words(String.valueOf(part)));
            }
        }
        return new Text(List.copyOf(terms));
    }

    @Override
    public String toString() {
        return terms.stream().map(Term::toString).collect(Collectors.joining());
    }
}
