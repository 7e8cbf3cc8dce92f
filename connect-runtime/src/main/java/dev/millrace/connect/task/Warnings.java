package dev.millrace.connect.task;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the first distinct warnings of a connector, task or job, and its notes. Thread-safe. */
public final class Warnings {

    static final String MORE = "The log has more warnings.";

    private static final int COUNT_MAX = 20;

    /** A class that warns of each record or retry leaves room for the others. */
    private static final int COUNT_PER_LOGGER_MAX = 8;

    /** The limit for warnings that decide verdicts. It exceeds the number from which {@code DueRepairs} marks all tables. */
    private static final int LASTING_COUNT_MAX = 100;

    private static final int LENGTH_MAX = 500;

    /** A warning with a code is written for users, and may be a list. */
    private static final int OWN_LENGTH_MAX = 4_000;

    /** A shorter message of an error may be part of any text. */
    private static final int MESSAGE_LENGTH_MIN = 10;

    /** @param ofOutage whether its code or its exception is that of an unavailable service */
    private record Entry(Problem problem, String logger, boolean ofOutage) {}

    private final Map<String, Entry> byText = new LinkedHashMap<>();
    private final Map<List<String>, Problem> notes = new LinkedHashMap<>();
    private boolean incomplete;

    /** Adds a warning, whose text has no secrets. */
    public void add(String logger, Problem warning, @Nullable Throwable thrown) {
        Problem kept = warning.edit(text -> cut(text, warning.code() == Code.OTHER ? LENGTH_MAX : OWN_LENGTH_MAX));
        boolean ofOutage = warning.code().isTransient() || (thrown != null && Outages.explain(thrown));
        // A raised warning comes again as a line of the log, without its code.
        add(cut(warning.toString(), LENGTH_MAX), new Entry(kept.asWarning(), logger, ofOutage));
    }

    /** Keeps a note, whose text has no secrets. It replaces the earlier note with the same heading. */
    public synchronized void addNote(String author, Problem note) {
        List<String> key = List.of(author, note.toString().lines().findFirst().orElse(""));
        if (notes.size() < COUNT_MAX || notes.containsKey(key)) {
            notes.put(key, note.edit(text -> cut(text, OWN_LENGTH_MAX)));
        }
    }

    private static String cut(String text, int lengthMax) {
        return text.length() > lengthMax ? text.substring(0, lengthMax) + "..." : text;
    }

    private synchronized void add(String text, Entry entry) {
        if (byText.containsKey(text)) {
            return;
        }
        long ofLogger = byText.values().stream()
                .filter(other -> other.logger().equals(entry.logger()))
                .count();
        Code code = entry.problem().code();
        boolean hasRoom = (code.outlastsTask() || code == Code.UNCERTAIN_ROWS)
                ? byText.size() < LASTING_COUNT_MAX
                : byText.size() < COUNT_MAX && ofLogger < COUNT_PER_LOGGER_MAX;
        if (hasRoom) {
            byText.put(text, entry);
        } else {
            incomplete = true;
        }
    }

    /** Adds some warnings of another run. */
    public void addAll(Warnings other, Predicate<String> wanted) {
        Map<String, Entry> added = other.copy();
        added.values().removeIf(entry -> !wanted.test(entry.problem().toString()));
        added.forEach(this::add);
    }

    private synchronized Map<String, Entry> copy() {
        return new LinkedHashMap<>(byText);
    }

    /** Removes the warnings about an outage that has ended: those of its kind, and the lines of a log that quote one of its errors. */
    public synchronized void endOutage(Collection<Problem> causes) {
        List<String> messages = causes.stream()
                .map(cause -> cause.text()
                        .all(Term.Kind.QUOTE)
                        .findFirst()
                        .map(Term::text)
                        .orElseGet(cause::getCause))
                .filter(message -> message.length() >= MESSAGE_LENGTH_MIN)
                .toList();
        remove(warning -> warning.ofOutage()
                || (warning.problem().code() == Code.OTHER
                        && messages.stream().anyMatch(warning.problem().toString()::contains)));
    }

    /** Removes the warnings with the code and the subject of this one. */
    public void withdraw(Problem ended) {
        remove(warning -> warning.problem().code() == ended.code()
                && Objects.equals(warning.problem().subject(), ended.subject()));
    }

    private synchronized void remove(Predicate<Entry> hasEnded) {
        incomplete &= !byText.values().removeIf(hasEnded);
    }

    /** Returns the notes and then the warnings, oldest first. A last line says so if some are left out. */
    public synchronized List<Problem> all() {
        Stream<Problem> more =
                incomplete ? Stream.of(Problem.of(Code.OTHER, MORE).asWarning()) : Stream.empty();
        return Stream.of(notes.values().stream(), byText.values().stream().map(Entry::problem), more)
                .flatMap(some -> some)
                .toList();
    }
}
