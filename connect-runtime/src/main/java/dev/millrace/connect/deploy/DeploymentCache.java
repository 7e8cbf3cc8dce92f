package dev.millrace.connect.deploy;

import java.util.List;
import java.util.function.Supplier;

/**
 * A worker's one copy of its group's deployments. Reading them costs a consumer and the whole history, and they rarely change without a config.
 * Any thread; a thread that waits for the brokers holds up no other.
 */
public final class DeploymentCache {
    /** A rollout stores its annotations after its configs, so the copy is not trusted for this time after a change of the configs. */
    static final long SETTLING_MS = 12_000;

    private record Copy(List<Deployment> deployments, long planVersion, long changedMs, long readMs) {}

    private volatile Copy last = new Copy(List.of(), Long.MIN_VALUE, 0, 0);

    /** Returns the deployments as they were last read; none before the first time. */
    public List<Deployment> last() {
        return last.deployments();
    }

    /** Returns the deployments, and reads them if the configs have changed or the copy has reached an age. */
    public List<Deployment> get(long planVersion, long nowMs, long ageMsMax, Supplier<List<Deployment>> read) {
        Copy copy = last;
        boolean hasChanged = planVersion != copy.planVersion();
        long changedMs = hasChanged ? nowMs : copy.changedMs();
        if (hasChanged || copy.readMs() - changedMs < SETTLING_MS || Math.abs(nowMs - copy.readMs()) >= ageMsMax) {
            copy = new Copy(read.get(), planVersion, changedMs, nowMs);
            last = copy;
        }
        return copy.deployments();
    }
}
