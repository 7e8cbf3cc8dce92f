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
            } else if (!"".equals(part)) {
                terms.add(part instanceof Term term ? term : Term.of(Term.Kind.WORDS, String.valueOf(part), ""));
            }
        }
        return new Text(List.copyOf(terms));
    }

    /** Puts a value in place of each <code>{}</code> of a constant template. Further values follow its end. */
    public static Text format(String template, @Nullable Object... values) {
        String[] words = template.split("\\{}", values.length + 1);
        Text text = of(words[0]);
        for (int i = 0; i < values.length; i++) {
            text = of(text, values[i], i + 1 < words.length ? words[i + 1] : "");
        }
        return text;
    }

    /** Appends a {@linkplain #format formatted} remedy. A semicolon comes before it, unless this text ends with a colon. */
    public Text withRemedy(String template, @Nullable Object... values) {
        return of(this, Term.of(Term.Kind.REMEDY, toString().endsWith(":") ? " " : "; ", ""), format(template, values));
    }

    /**
     * Returns a message that was made from this text, with the terms that it has kept. It may quote the text, as a stack trace does, or
     * lack a part of it, such as a secret.
     */
    public Text within(String message) {
        String own = toString();
        int start = message.indexOf(own);
        if (start >= 0) {
            return of(message.substring(0, start), this, message.substring(start + own.length()));
        }
        String rest = message;
        int head = 0;
        int tail = terms.size();
        while (head < tail && rest.startsWith(terms.get(head).text())) {
            rest = rest.substring(terms.get(head++).text().length());
        }
        while (head < tail && rest.endsWith(terms.get(tail - 1).text())) {
            rest = rest.substring(0, rest.length() - terms.get(--tail).text().length());
        }
        return of(new Text(terms.subList(0, head)), rest, new Text(terms.subList(tail, terms.size())));
    }

    @Override
    public String toString() {
        return terms.stream().map(Term::text).collect(Collectors.joining());
    }
}
