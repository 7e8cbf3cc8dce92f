package dev.millrace.broker;

import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.thread.DiskPool;
import dev.millrace.broker.thread.FatalErrorHandler;
import dev.millrace.broker.thread.ThreadLoop;
import dev.millrace.broker.thread.WallClock;
import java.util.ArrayDeque;
import java.util.Deque;

/** Owns the loops and the disk pool of a node. The thread that starts and stops the node only. */
final class NodeThreads implements AutoCloseable {
    final DiskPool diskPool;

    private final FatalErrorHandler fatal;
    private final WallClock clock = new WallClock();
    private final Deque<ThreadLoop> loops = new ArrayDeque<>();

    NodeThreads(int diskThreads, FatalErrorHandler fatal) {
        this.fatal = fatal;
        this.diskPool = new DiskPool(diskThreads, fatal);
    }

    Loop newLoop(String name) {
        loops.push(new ThreadLoop("millrace-" + name, clock, fatal));
        return loops.getFirst();
    }

    @Override
    public void close() {
        diskPool.close();
        loops.forEach(ThreadLoop::close);
    }
}
