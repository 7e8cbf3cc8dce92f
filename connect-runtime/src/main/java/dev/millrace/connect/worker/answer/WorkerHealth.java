package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.rows.contract.problem.Code;
import org.jspecify.annotations.Nullable;

/**
 * The health of a worker (KIP-1017).
 *
 * @param problem of the worker's heap, or else of a broker's disk. It leaves the status as it is, since a restart would not help
 */
public record WorkerHealth(
        Status status,
        String message,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Code problem) {
    public WorkerHealth(Status status, String message) {
        this(status, message, null);
    }

    public enum Status {
        healthy,
        starting,
        unhealthy
    }

    /** Adds no node and no size, since the answer needs no login. */
    public WorkerHealth withDisk(Code code) {
        return new WorkerHealth(
                status, message + (code == Code.FULL_DISK ? " A disk is full." : " A disk is nearly full."), code);
    }

    public WorkerHealth withFullHeap() {
        return new WorkerHealth(status, message + " The heap is full: raise MILLRACE_HEAP.", Code.OUT_OF_MEMORY);
    }

    @JsonIgnore
    public boolean isHealthy() {
        return status == Status.healthy;
    }
}
