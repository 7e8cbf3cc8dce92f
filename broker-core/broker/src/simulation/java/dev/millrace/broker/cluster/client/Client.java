package dev.millrace.broker.cluster.client;

import dev.millrace.broker.cluster.invariant.History;
import dev.millrace.broker.cluster.world.World;

/** Repeats a round of requests, with random pauses. */
abstract class Client {
    final Caller caller;
    final History history;
    private int roundsLeft = Integer.MAX_VALUE;
    private boolean finished;

    Client(World world, History history) {
        this.caller = new Caller(world);
        this.history = history;
    }

    /** Starts a round, which ends with a call of {@link #nextRound}. */
    abstract void round();

    final void nextRound() {
        finished = roundsLeft-- == 0;
        if (!finished) {
            caller.afterPause(this::round);
        }
    }

    /** Lets the client end after the present round. */
    final void finish() {
        roundsLeft = 0;
    }

    final boolean isFinished() {
        return finished;
    }
}
