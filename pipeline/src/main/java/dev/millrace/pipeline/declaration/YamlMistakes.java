package dev.millrace.pipeline.declaration;

import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Adds a remedy to the parser's words for a file that is no YAML. */
final class YamlMistakes {

    private static final String INDENT = "indent the keys of one map by the same number of blanks";
    private static final String QUOTE = "put the value in quotes";

    /** A part of the parser's message, and the remedy. The first that fits counts. */
    private static final List<Map.Entry<String, String>> REMEDIES = List.of(
            Map.entry("(TAB)", "indent with blanks instead of tabs"),
            Map.entry("mapping values are not allowed", INDENT + ", and put a value that contains \": \" in quotes"),
            Map.entry("could not find expected ':'", "write KEY: VALUE, with a blank after the colon"),
            Map.entry("escape", "use single quotes, in which a backslash is plain text"),
            Map.entry("quoted scalar", "close the quote"),
            Map.entry("alias", QUOTE + ", since it begins with *"),
            Map.entry("flow", "close the bracket, and put values that contain , [ ] { } or ? in quotes"),
            Map.entry("single document", "remove the line with ---"),
            Map.entry("found '<scalar>'", INDENT + ", and put a value that begins with a quote into other quotes"),
            Map.entry("block", INDENT),
            Map.entry("<document start>", INDENT));

    private YamlMistakes() {}

    /** Returns the cause and the remedy, without an excerpt of the file, which may hold a password. */
    static String describe(MarkedYAMLException mistake) {
        String cause = (mistake.getContext() == null ? "" : mistake.getContext() + ": ") + mistake.getProblem();
        Mark start = mistake.getContextMark();
        Mark end = mistake.getProblemMark();
        boolean beganEarlier = start != null && end != null && start.getLine() < end.getLine();
        return cause.replaceAll("\\s+", " ")
                + (beganEarlier ? " (from line " + (start.getLine() + 1) + ")" : "")
                + ": "
                + REMEDIES.stream()
                        .filter(remedy -> cause.contains(remedy.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(QUOTE);
    }
}
