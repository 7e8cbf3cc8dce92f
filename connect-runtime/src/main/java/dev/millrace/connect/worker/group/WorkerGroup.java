package dev.millrace.connect.worker.group;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.Work;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which part of the plan runs on this worker. Any thread. */
public interface WorkerGroup extends AutoCloseable {
    /** @param onChange called when {@link #claim} may have another result; must not block */
    void start(PlanImage plan, Runnable onChange);

    /** Returns the work that may run here. Other workers get none of the running work until a later call leaves it out. */
    Set<Work> claim(PlanImage plan, Set<Work> running);

    /** Returns the ids of all members; empty while this worker is none. */
    Set<String> workers();

    /** Returns whether a worker is known to be no member. */
    boolean hasLeft(String worker);

    int generation();

    /** Returns whether this worker waits for a round of its group. */
    default boolean isRebalancing() {
        return false;
    }

    /** Returns whether this worker has lost its group because the brokers don't answer. The known states are then out of date. */
    boolean isCutOff();

    /** Returns the trouble of all parts while this worker is cut off; otherwise null. */
    default @Nullable Trouble trouble() {
        return null;
    }

    /** Returns the reason why this worker can't be a member, or null. */
    @Nullable
    String error();

    /**
     * Waits for the first attempt to join.
     *
     * @throws ConnectException if this worker is no member then
     */
    void requireMembership();

    @Override
    void close();
}
