package dev.millrace.cli.command;

import dev.millrace.cli.client.RestException;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.manual.Manual;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import java.io.PrintWriter;
import java.net.BindException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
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
    public static void print(PrintWriter err, Throwable thrown) {
        Throwable exception = withHeapNamed(thrown);
        if (!isUsersToMend(exception)) {
            LOG.error("Unexpected", exception);
        }
        lines(exception).forEach(line -> err.println("millrace: " + TerminalText.line(line)));
        printReadMore(err, problems(exception));
        err.flush();
    }

    /** A full heap may show as any error, such as a timeout or a class that could not be initialized. */
    private static Throwable withHeapNamed(Throwable exception) {
        HeapWatch heap = HeapWatch.OF_PROCESS;
        boolean isNamed = Problem.from(exception).code() == Code.OUT_OF_MEMORY;
        return !isNamed && (heap.onFailure(exception) || heap.isExhausted())
                ? heap.problem().toException(exception)
                : exception;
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
                exception instanceof PipelineException own ? own.problems() : List.of(withPage(exception));
        return problems.stream()
                .map(problem -> problem.hide(KnownSecrets.OF_PROCESS::hide))
                .toList();
    }

    /** The broker and the serdes state no problems, so the class of a cause chooses the page. */
    private static Problem withPage(Throwable exception) {
        Problem problem = Problem.from(exception);
        if (Stream.of(BindException.class, UnresolvedAddressException.class, CertificateException.class)
                .anyMatch(type -> Causes.include(exception, type))) {
            return problem.withText(problem, HelpPage.CONNECTING.link());
        }
        return Causes.include(exception, SerializationException.class)
                ? problem.withText(problem, HelpPage.REFUSED_ROW.link())
                : problem;
    }

    /** Names the manual's places on problems. Only on a terminal, so that scripts get the error alone. */
    public static void printReadMore(PrintWriter err, List<Problem> problems) {
        if (Boolean.getBoolean("millrace.terminal")) {
            Stream<String> ofCodes = problems.stream()
                    .filter(problem -> !problem.note())
                    .map(Problem::code)
                    .filter(code -> code != Code.OTHER)
                    .map(Code::placeInManual);
            Stream<String> pages = problems.stream()
                    .flatMap(problem -> problem.text().all(Term.Kind.PAGE))
                    .map(Term::name)
                    .filter(place -> Manual.ofProcess().address(place).isPresent());
            Stream.concat(ofCodes, pages).distinct().forEach(place -> err.println("Read more: millrace docs " + place));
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
