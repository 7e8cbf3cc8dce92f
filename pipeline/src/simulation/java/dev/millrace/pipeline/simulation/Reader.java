package dev.millrace.pipeline.simulation;

import dev.millrace.pipeline.operate.await.TargetWait;
import dev.millrace.pipeline.simulation.check.StateCheck;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** An application that waits for the targets on any worker, and then reads them. */
record Reader(World world, StateCheck states) {
    private static final long GAP_MS_MAX = 6_000;
    private static final long TIMEOUT_MS = 20_000;

    void readAgainAndAgain() throws InterruptedException {
        while (true) {
            Scheduler.pause(world.drawMs(GAP_MS_MAX));
            read();
        }
    }

    /** Returns whether the wait has succeeded. */
    boolean read() throws InterruptedException {
        int committed = states.lastOfSource();
        String position = world.time().oneIn(3) ? states.positionOfSource() : null;
        try {
            return world.time()
                    .anyOf(world.machines())
                    .call(services -> {
                        states.requireAtLeast(committed, await(services, position));
                        world.events().count("wait: succeeds");
                        return true;
                    })
                    .isPresent();
        } catch (ExecutionException e) {
            Scheduler.time().trace(() -> "a wait fails: " + e.getCause());
            world.events().count("wait: fails");
            return false;
        }
    }

    private static List<String> await(Machine.Services services, String position) {
        try {
            return new TargetWait(services.worker(), Layout.PIPELINE, List.of(), position).await(TIMEOUT_MS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
