package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.plan.WorkId;
import java.util.Map;

/** Receives the reconciler's results on its thread. No method blocks. */
interface StatusListener {
    /** Called after each pass, with all connectors and tasks of this worker. */
    void onRuns(Map<WorkId, Supervisor> runs);

    void onFailure(Supervisor run, Throwable failure);
}
