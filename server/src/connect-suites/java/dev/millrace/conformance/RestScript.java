package dev.millrace.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads {@code rest-calls.txt}, whose head explains the format. */
final class RestScript {

    /** A call, or a wait, with the headers and the expected differences that follow it. */
    record Step(
            int line, String verb, String target, String rest, List<String> headers, List<Difference> differences) {}

    /**
     * An intended difference.
     *
     * @param facts matches each differing fact as {@code path=value}, with Millrace's value
     */
    record Difference(String name, Pattern facts) {

        static Difference parse(String text) {
            String[] parts = text.split(" ", 2);
            return new Difference(parts[0], Pattern.compile(parts[1], Pattern.DOTALL));
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private final List<Difference> everywhere = new ArrayList<>();
    private final Map<String, String> macros = new HashMap<>();

    RestScript(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            for (Map.Entry<String, String> macro : macros.entrySet()) {
                line = line.replace("<" + macro.getKey() + ">", macro.getValue());
            }
            if (!line.isEmpty() && !line.startsWith("#")) {
                add(i + 1, line);
            }
        }
    }

    private void add(int number, String line) {
        String[] words = line.split(" ", 3);
        String argument = line.substring(words[0].length() + 1);
        switch (words[0]) {
            case "let" -> macros.put(words[1], words[2]);
            case "anywhere" -> everywhere.add(Difference.parse(argument));
            case "header" -> steps.get(steps.size() - 1).headers().add(argument);
            case "differs" -> steps.get(steps.size() - 1).differences().add(Difference.parse(argument));
            default ->
                steps.add(new Step(
                        number,
                        words[0],
                        words[1],
                        words.length > 2 ? words[2] : "",
                        new ArrayList<>(),
                        new ArrayList<>()));
        }
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the differences that any call may have. */
    List<Difference> everywhere() {
        return everywhere;
    }
}
