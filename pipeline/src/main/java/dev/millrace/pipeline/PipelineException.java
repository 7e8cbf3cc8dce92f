package dev.millrace.pipeline;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Errors in a pipeline file or its run. The message has one line for each, with the place, the cause and the remedy. */
public final class PipelineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Problem> problems;

    /** @param error a {@link Problem}, or a part for {@link Text#of} */
    public PipelineException(Object error) {
        this(List.of(error));
    }

    /** Reports several errors, such as those of the compiler. */
    public PipelineException(List<?> errors) {
        this.problems = errors.stream().map(PipelineException::problem).toList();
    }

    public PipelineException(Object error, Throwable cause) {
        this(error instanceof String message ? Problem.from(cause, message) : error);
        initCause(cause);
    }

    /** Returns the errors of several exceptions, each once. */
    public static PipelineException all(Collection<PipelineException> exceptions) {
        List<PipelineException> distinct = exceptions.stream().distinct().toList();
        return distinct.size() == 1
                ? distinct.getFirst()
                : new PipelineException(distinct.stream()
                        .flatMap(each -> each.problems.stream())
                        .distinct()
                        .toList());
    }

    /** Returns the error at a {@linkplain Term#line line} of a file. */
    public static PipelineException at(Term line, Object text) {
        return new PipelineException(Text.of(line, ": ", text));
    }

    private static Problem problem(Object error) {
        Problem problem = error instanceof Problem own ? own : Problem.of(Code.OTHER, error);
        return lineOf(problem).isPresent() ? problem.orCode(Code.INVALID_PIPELINE) : problem;
    }

    /** Returns the line of a file that an error begins with. */
    public static Optional<Term> lineOf(Problem error) {
        return error.text().terms().stream().findFirst().filter(term -> term.kind() == Term.Kind.LINE);
    }

    public static Problem withoutLine(Problem error) {
        return lineOf(error).isPresent() ? error.withText(error.text().withoutLabel()) : error;
    }

    public List<Problem> problems() {
        return problems;
    }

    /** Returns the message of each error. */
    public List<String> lines() {
        return problems.stream().map(Problem::toString).toList();
    }

    @Override
    public String getMessage() {
        return String.join("\n", lines());
    }
}
