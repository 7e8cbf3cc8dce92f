package dev.millrace.pipeline;

/** An error in a pipeline file. The message is one line with the cause, the place and the remedy. */
public final class PipelineException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public PipelineException(String message) {
        super(message);
    }

    public PipelineException(String message, Throwable cause) {
        super(message, cause);
    }
}
