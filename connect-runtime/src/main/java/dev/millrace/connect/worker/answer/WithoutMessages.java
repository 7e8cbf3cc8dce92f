package dev.millrace.connect.worker.answer;

import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Removes the messages of errors and warnings from answers, since they may quote records. The class of an exception and the code of a problem stay. */
public final class WithoutMessages {

    private static final String HIDDEN = "[hidden: the message may quote records, and needs the role administer or the"
            + " right to read a sink's topics]";

    /** Only at the places where a stack trace has a class, and only with a package. */
    private static final Pattern EXCEPTION = Pattern.compile(
            "(?:\\A|\\sCaused by: )((?:[a-z][a-z0-9_]*+\\.){1,16}+[A-Z][\\w$]{0,80}(?:Exception|Error))(?=:|\\s|\\z)");

    private static final Messages HIDING = new Messages(
            WithoutMessages::text,
            problem -> new Problem(
                    problem.code(), null, problem.isWarning(), Text.of(text(problem.toString())), problem.note()));

    private WithoutMessages() {}

    /** Returns the class of the innermost exception, if the text names one, and the reason for the rest. */
    public static String text(String error) {
        return EXCEPTION
                .matcher(error)
                .results()
                .reduce((outer, inner) -> inner)
                .map(found -> found.group(1) + " " + HIDDEN)
                .orElse(HIDDEN);
    }

    public static @Nullable String textOrNull(@Nullable String error) {
        return HIDING.textOrNull(error);
    }

    public static List<String> texts(List<String> warnings) {
        return warnings.stream().map(WithoutMessages::text).toList();
    }

    public static ConnectorStatus of(ConnectorStatus status) {
        ConnectorStatus.Connector own = status.connector();
        return new ConnectorStatus(
                status.name(),
                new ConnectorStatus.Connector(own.state(), own.workerId(), textOrNull(own.trace()), own.version()),
                status.tasks().stream().map(WithoutMessages::of).toList(),
                status.type());
    }

    public static ConnectorStatus.Task of(ConnectorStatus.Task task) {
        return new ConnectorStatus.Task(
                task.id(), task.state(), task.workerId(), textOrNull(task.trace()), task.version());
    }

    public static StatusDetails of(StatusDetails details) {
        return HIDING.of(details);
    }
}
