package dev.millrace.connect.worker.group;

import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.Work;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the whole plan, and joins no group. */
public record SoleWorker(String workerId) implements WorkerGroup {
    @Override
    public void start(PlanImage plan, Runnable onChange) {}

    @Override
    public Set<Work> claim(PlanImage plan, Set<Work> running) {
        return Work.allOf(plan);
    }

    @Override
    public Set<String> workers() {
        return Set.of(workerId);
    }

    @Override
    public boolean isCutOff() {
        return false;
    }

    @Override
    public boolean hasLeft(String worker) {
        return false;
    }

    @Override
    public int generation() {
        return 1;
    }

    @Override
    public @Nullable String error() {
        return null;
    }

    @Override
    public void requireMembership() {}

    @Override
    public void close() {}
}
