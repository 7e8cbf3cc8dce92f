package dev.millrace.pipeline.code;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;

/** Shortens an error of the compiler to one line. */
final class CompilerMessage {

    /** The compiler's API gives each type its package, unlike its command. */
    private static final Pattern USUAL_PACKAGE =
            Pattern.compile("\\b(?:java|dev\\.millrace\\.streams)(?:\\.[a-z]+)*\\.(?=[A-Z])");

    private static final Pattern MISMATCH = Pattern.compile("argument mismatch; (.*?)\\)*$");
    private static final Pattern JOIN_OF_OTHER_KEYS =
            Pattern.compile("(K(?:Table|Stream))<.* cannot be converted to \\1<.*");

    private CompilerMessage() {}

    static String of(Diagnostic<?> error) {
        List<String> lines = USUAL_PACKAGE
                .matcher(error.getMessage(Locale.ROOT))
                .replaceAll("")
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
        return switch (String.valueOf(error.getCode())) {
            case "compiler.err.doesnt.exist" ->
                String.join("; ", lines) + ": correct the name, or add its jar to classpath:";
            case "compiler.err.cant.apply.symbols" -> ofOverloads(lines);
            default -> String.join("; ", lines);
        };
    }

    /** The compiler explains each overload. The first with the right number of arguments tells enough. */
    private static String ofOverloads(List<String> lines) {
        return lines.stream()
                .map(MISMATCH::matcher)
                .filter(Matcher::find)
                .map(mismatch -> mismatch.group(1))
                .findFirst()
                .map(reason -> lines.get(0) + ": " + reason
                        + (JOIN_OF_OTHER_KEYS.matcher(reason).matches()
                                ? ": give the keys of both sides the same type"
                                : ""))
                .orElseGet(() -> String.join("; ", lines));
    }
}
