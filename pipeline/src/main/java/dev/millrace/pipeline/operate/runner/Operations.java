package dev.millrace.pipeline.operate.runner;

import dev.millrace.pipeline.operate.OperationRequest;
import java.util.List;

/** Starts and follows operations, in this process or through a worker's routes. */
public interface Operations {

    /** Starts an operation, or joins an equal, running operation. */
    OperationState start(OperationRequest request);

    OperationState state(String id);

    /** Ends an operation, at once or at its next step. Refuses during a step that can't be undone. Any thread. */
    void cancel(String id);

    /** Returns the operations that run on the pipeline of a name, without dry runs. */
    List<OperationState> running(String name);
}
