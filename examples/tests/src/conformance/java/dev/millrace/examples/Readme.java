package dev.millrace.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The commands of a README, from its blocks of type {@code sh}, and their output, from those of type {@code text}. */
record Readme(List<String> commands, List<String> outputs) {

    static Readme of(Path folder) throws IOException {
        String page = Files.readString(folder.resolve("README.md"));
        return new Readme(blocks(page, "sh").stream().flatMap(String::lines).toList(), blocks(page, "text"));
    }

    private static List<String> blocks(String page, String type) {
        return Pattern.compile("(?ms)^```" + type + "\n(.*?)^```$")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Returns the first command that matches a regular expression as a whole. */
    String command(String pattern) {
        return commands.stream()
                .filter(command -> command.matches(pattern))
                .findFirst()
                .orElseThrow(() -> new AssertionError("none of " + commands + " matches " + pattern));
    }
}
