package dev.millrace.pipeline;

import java.util.List;

/** An error in a pipeline file. The message is one line with the cause, the place and the remedy. */
public final class PipelineException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean hasSeveralLines;

    public PipelineException(String message) {
        super(message);
        this.hasSeveralLines = false;
    }

    /** Reports several errors, such as those of the compiler, each on a line of its own. */
    public PipelineException(List<String> lines) {
        super(String.join("\n", lines));
        this.hasSeveralLines = true;
    }

    public PipelineException(String message, Throwable cause) {
        super(message, cause);
        this.hasSeveralLines = false;
    }

    /** Returns the message of each error. */
    public List<String> lines() {
        String message = String.valueOf(getMessage());
        return hasSeveralLines ? message.lines().toList() : List.of(message);
    }
}
