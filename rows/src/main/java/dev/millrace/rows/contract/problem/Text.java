package dev.millrace.rows.contract.problem;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A sentence whose settings, tables and rows stay typed, so that a front end can word them without parsing. */
public record Text(List<Term> terms) {
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\{(|start-again|tolerance|\\w+:|\\w+\\.(?:[^{}]|\\{})+)}|(?<=})( and )(?=\\{)|; |: (?=(?:set|give|name|add|remove|raise|restore|check|correct|grant|leave) )");

    public Text {
        terms = List.copyOf(terms);
    }

    /** Joins terms, texts, problems and their exceptions. Any other value becomes plain words. */
    public static Text of(@Nullable Object... parts) {
        List<Term> terms = new ArrayList<>();
        for (Object part : parts) {
            if (part instanceof Text text) {
                terms.addAll(text.terms);
            } else if (part instanceof Problem problem) {
                terms.addAll(problem.text().terms);
            } else if (part instanceof Problem.Carrier carrier) {
                terms.addAll(carrier.problem().text().terms);
            } else if (!"".equals(part)) {
                terms.add(part instanceof Term term ? term : Term.of(Term.Kind.WORDS, String.valueOf(part), ""));
            }
        }
        return new Text(terms);
    }

    /**
     * Fills a template, such as <code>"there is no table {}; create it, or set {auto.create=true}"</code>. It must be a constant: names and
     * other data go into the values. The remedy follows its first semicolon, or a colon before a verb such as "set".
     *
     * <pre>
     * {}                          the next value, as {@link #of} takes it
     * {batch.size}                a setting; with a value, {batch.size=1} or {field.{}.type={}}
     * {cursor:}                   a key of a source or sink in a pipeline file
     * {tolerance}, {start-again}  the constants of {@link Term}
     * </pre>
     */
    public static Text format(String template, @Nullable Object... values) {
        return fill(template, Arrays.asList(values).iterator());
    }

    /** Joins a cause and its remedy with a colon. */
    public static Text withRemedy(Object cause, Object remedy) {
        return of(cause, Term.of(Term.Kind.REMEDY, ": ", ""), remedy);
    }

    private static Text fill(String template, Iterator<?> values) {
        List<@Nullable Object> parts = new ArrayList<>();
        int end = 0;
        for (Matcher found = PLACEHOLDER.matcher(template); found.find(); end = found.end()) {
            parts.add(template.substring(end, found.start()));
            Term.Kind joint = found.group(2) == null ? Term.Kind.REMEDY : Term.Kind.AND;
            parts.add(found.group(1) == null ? Term.of(joint, found.group(), "") : part(found.group(1), values));
        }
        parts.add(template.substring(end));
        return of(parts.toArray());
    }

    private static @Nullable Object part(String placeholder, Iterator<?> values) {
        return switch (placeholder) {
            case "" -> values.hasNext() ? values.next() : "{}";
            case "tolerance" -> Term.TOLERANCE;
            case "start-again" -> Term.START_AGAIN;
            default -> {
                String[] sides = placeholder.split("=", 2);
                String name = fill(sides[0], values).toString();
                if (sides.length == 2) {
                    yield Term.setting(name, fill(sides[1], values));
                }
                yield placeholder.endsWith(":") ? Term.key(name.replace(":", "")) : Term.setting(name);
            }
        };
    }

    /** Returns whether it has more than plain words, so that a front end may word it differently. */
    public boolean hasTypedTerms() {
        return terms.stream()
                .map(Term::kind)
                .anyMatch(kind -> kind != Term.Kind.WORDS && kind != Term.Kind.QUOTE && kind != Term.Kind.PAGE);
    }

    /** Returns the text without its first term, if a colon follows that. */
    public Text withoutLabel() {
        return terms.size() > 1 && terms.get(1).text().startsWith(": ")
                ? of(terms.get(1).text().substring(2), new Text(terms.subList(2, terms.size())))
                : this;
    }

    /** Returns the terms of one kind. */
    public Stream<Term> all(Term.Kind kind) {
        return terms.stream().filter(term -> term.kind() == kind);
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
