package dev.millrace.cli.deploy;

import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.task.error.Failures;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A problem with its place. File and line are null for a problem outside the files. */
public record Finding(
        @Nullable String file,
        @Nullable Integer line,
        String severity,
        String connector,
        String setting,
        String message,
        Problem problem) {

    public static Finding of(Diagnostic found, List<DeclaredConnector> declared) {
        Optional<DeclaredConnector> source = declared.stream()
                .filter(connector -> connector.name().equals(found.connector()))
                .findFirst();
        Problem problem = source.map(connector -> words(connector).apply(connector.describe(found)))
                .orElse(found.problem())
                .edit(Failures::oneLine);
        return new Finding(
                source.map(connector -> connector.file().toString()).orElse(null),
                source.map(connector -> connector.lineOf(found)).orElse(null),
                found.blocks() ? "error" : "warning",
                found.connector(),
                found.setting(),
                problem.toString(),
                problem);
    }

    /** Returns the finding for a reader's error. */
    public static Finding ofFileError(Problem error) {
        Optional<Term> place = PipelineException.lineOf(error);
        Integer line = place.map(Term::value).map(Integer::valueOf).orElse(null);
        Problem problem = PipelineException.withoutLine(error);
        return new Finding(place.map(Term::name).orElse(null), line, "error", "", "", problem.toString(), problem);
    }

    public boolean blocks() {
        return severity.equals("error");
    }

    /** Returns the line in the form that compilers print and editors read. */
    public String text() {
        return placed().toString();
    }

    /** Returns the {@link #text} as a value. */
    public Problem placed() {
        return placed(severity + ": ", connector);
    }

    private Problem placed(String weight, Object part) {
        // A problem of the short form begins with the typed key, which names the part.
        boolean namesPart = connector.isEmpty()
                || problem.text().terms().stream().limit(1).anyMatch(term -> term.kind() == Term.Kind.KEY);
        Object place = file == null || line == null ? "" : Text.of(Term.line(file, line), ": ");
        return problem.withText(place, weight, namesPart ? "" : Text.of(part, ": "), problem);
    }

    /** Returns the line for an exception. */
    public Problem asError(List<DeclaredConnector> declared) {
        ShortFormWords words = declared.stream()
                .filter(each -> each.name().equals(connector))
                .map(Finding::words)
                .findFirst()
                .orElse(ShortFormWords.UNCHANGED);
        return placed("", words.part("connector " + connector));
    }

    private static ShortFormWords words(DeclaredConnector connector) {
        return ShortFormWords.of(connector, LocalPlugins.ends(List.of()));
    }
}
