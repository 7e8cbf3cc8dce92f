package dev.millrace.cli.progress;

import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes notes as lists, with each item once. Not thread-safe. */
public final class NoteText {
    /** As many words as fit into a line, or one longer word. */
    private static final Pattern LINE = Pattern.compile("\\S.{0,93}(?= |$)|\\S+");

    private final Set<List<String>> shown = new HashSet<>();

    /**
     * Returns the lines for the notes among some problems, without the items of earlier calls.
     *
     * @param part empty if the output names no parts
     */
    public List<String> lines(String part, Stream<Problem> problems) {
        Map<String, List<String>> byHeading = new LinkedHashMap<>();
        problems.filter(Problem::note).forEach(note -> {
            String[] own = note.getLines();
            String heading = "note: " + (part.isEmpty() ? "" : part + ": ") + own[0];
            for (int i = 0; i < own.length; i++) {
                if (shown.add(List.of(heading, own[i]))) {
                    List<String> list = byHeading.computeIfAbsent(heading, first -> new ArrayList<>(List.of(first)));
                    list.addAll(i == 0 ? List.of() : item(own[i]));
                }
            }
        });
        return byHeading.values().stream().flatMap(List::stream).toList();
    }

    private static List<String> item(String text) {
        List<String> lines = new ArrayList<>();
        LINE.matcher(text).results().forEach(line -> lines.add((lines.isEmpty() ? "  - " : "    ") + line.group()));
        return lines;
    }

    /** Returns the notes of a part after an empty line, or nothing. */
    public static List<String> paragraph(String part, Stream<Problem> problems) {
        List<String> lines = new NoteText().lines(part, problems);
        return lines.isEmpty()
                ? lines
                : Stream.concat(Stream.of(""), lines.stream()).toList();
    }
}
