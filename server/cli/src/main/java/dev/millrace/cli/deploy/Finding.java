package dev.millrace.cli.deploy;

import dev.millrace.connect.deploy.Problem;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A problem with its place. File and line are null for a problem outside the files. */
public record Finding(
        @Nullable String file,
        @Nullable Integer line,
        String severity,
        String connector,
        String setting,
        String message) {
    private static final Pattern PLACED = Pattern.compile("(?s)(.*?):(\\d{1,9}): (.*)");

    private static final Pattern SHORT_FORM = Pattern.compile("(sources|sinks)\\.");

    public static Finding of(Problem problem, List<DeclaredConnector> declared) {
        Optional<DeclaredConnector> source = declared.stream()
                .filter(connector -> connector.name().equals(problem.connector()))
                .findFirst();
        return new Finding(
                source.map(connector -> connector.file().toString()).orElse(null),
                source.map(connector -> connector.lineOf(problem)).orElse(null),
                problem.blocks() ? "error" : "warning",
                problem.connector(),
                problem.setting(),
                source.map(connector -> ShortFormWords.of(connector).apply(connector.describe(problem)))
                        .orElse(problem.message())
                        .replaceAll("\\s*\\R\\s*", " "));
    }

    /** Returns the finding for a reader's error, which may start with {@code file:line}. */
    public static Finding ofFileError(String error) {
        Matcher place = PLACED.matcher(error);
        return place.matches()
                ? new Finding(place.group(1), Integer.valueOf(place.group(2)), "error", "", "", place.group(3))
                : new Finding(null, null, "error", "", "", error);
    }

    public boolean blocks() {
        return severity.equals("error");
    }

    /** Returns the line in the form that compilers print and editors read. */
    public String text() {
        return text(severity + ": ", connector);
    }

    /** Returns the line as the message of an exception. */
    public String textOfError() {
        return text("", "connector " + connector);
    }

    private String text(String weight, String part) {
        // A message of the short form begins with the typed key, which names the part.
        boolean namesPart = connector.isEmpty() || SHORT_FORM.matcher(message).lookingAt();
        return (file == null ? "" : file + ":" + line + ": ") + weight + (namesPart ? "" : part + ": ") + message;
    }
}
