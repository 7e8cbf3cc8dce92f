package dev.millrace.cli.command;

import dev.millrace.cli.client.RestException;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.manual.Manual;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints the error that ends a command as one line on standard error. Stack traces of errors that the user can't fix go to
 * the log.
 */
public final class ErrorLine {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorLine.class);

    private ErrorLine() {}

    /** Prints the line for an exception, or one for each error of a compilation. */
    public static void print(PrintWriter err, Throwable exception) {
        if (!isUsersToMend(exception)) {
            LOG.error("Unexpected", exception);
        }
        List<String> lines = lines(exception);
        lines.forEach(line -> err.println("millrace: " + TerminalText.line(line)));
        printReadMore(err, lines, problems(exception));
        err.flush();
    }

    /** Returns the lines of an exception, without secrets. */
    public static List<String> lines(Throwable exception) {
        List<String> lines = exception instanceof PipelineException mistakes
                        && mistakes.lines().size() > 1
                ? mistakes.lines()
                : List.of(oneLine(exception));
        return lines.stream().map(KnownSecrets.OF_PROCESS::hide).toList();
    }

    /** Returns the same as values. */
    public static List<Problem> problems(Throwable exception) {
        List<Problem> problems =
                exception instanceof PipelineException own ? own.problems() : List.of(Problem.from(exception));
        return problems.stream()
                .map(problem -> problem.hide(KnownSecrets.OF_PROCESS::hide))
                .toList();
    }

    /** Names the manual's sections on the codes and on the lines of errors. Only on a terminal, so that scripts get the error alone. */
    public static void printReadMore(PrintWriter err, List<String> lines, List<Problem> problems) {
        if (Boolean.getBoolean("millrace.terminal")) {
            Stream<String> ofCodes = problems.stream()
                    .map(Problem::code)
                    .filter(code -> code != Code.OTHER)
                    .distinct()
                    .map(Code::placeInManual);
            Optional<String> ofLines =
                    lines.isEmpty() ? Optional.empty() : Manual.ofProcess().placeOf(String.join("\n", lines));
            Stream.concat(ofCodes, ofLines.stream()).forEach(place -> err.println("Read more: millrace docs " + place));
        }
    }

    private static boolean isUsersToMend(Throwable exception) {
        return exception instanceof UserError
                || exception instanceof RestException
                || exception instanceof PipelineException
                || exception instanceof ConnectException
                || exception instanceof KafkaException;
    }

    private static String oneLine(Throwable exception) {
        String message = exception.getMessage();
        String line = message == null || message.isBlank()
                ? exception.getClass().getSimpleName()
                : message.replaceAll("\\s*\\R\\s*", " ").strip();
        return isUsersToMend(exception)
                ? line
                : "unexpected " + exception.getClass().getSimpleName() + ": " + line;
    }
}
