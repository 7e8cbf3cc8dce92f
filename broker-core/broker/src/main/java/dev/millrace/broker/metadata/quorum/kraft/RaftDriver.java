package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.statemachine.Loop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.jspecify.annotations.Nullable;

/** Polls kafka-raft on a loop. Where the client would block for a message, this queue returns at once and sets a timer. Any thread. */
final class RaftDriver implements RaftMessageQueue {
    /** An observer without a leader asks for no wait at all, again and again. */
    private static final int IMMEDIATE_POLLS_MAX = 4;

    private static final long SPIN_DELAY_MS = 10;

    private final Loop loop;
    private final Consumer<RuntimeException> onFailure;
    private final Queue<RaftMessage> messages = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile @Nullable KafkaRaftClient<?> client;
    private Loop.@Nullable Timer timer;
    private int immediatePolls;

    RaftDriver(Loop loop, Consumer<RuntimeException> onFailure) {
        this.loop = loop;
        this.onFailure = onFailure;
    }

    void start(KafkaRaftClient<?> initialized) {
        client = initialized;
        wakeup();
    }

    void stop() {
        client = null;
    }

    boolean isRunning() {
        return client != null;
    }

    private void step() {
        scheduled.set(false);
        KafkaRaftClient<?> running = client;
        if (running != null) {
            try {
                running.poll();
            } catch (RuntimeException e) {
                stop();
                onFailure.accept(e);
            }
        }
    }

    @Override
    public @Nullable RaftMessage poll(long timeoutMs) {
        if (timer != null) {
            timer.cancel();
        }
        RaftMessage message = messages.poll();
        immediatePolls = message == null && timeoutMs <= 0 ? immediatePolls + 1 : 0;
        if (message != null || (timeoutMs <= 0 && immediatePolls <= IMMEDIATE_POLLS_MAX)) {
            wakeup();
        } else {
            timer = loop.scheduleIn(timeoutMs <= 0 ? SPIN_DELAY_MS : timeoutMs, this::wakeup);
        }
        return message;
    }

    @Override
    public void add(RaftMessage message) {
        messages.add(message);
        wakeup();
    }

    @Override
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    @Override
    public void wakeup() {
        if (isRunning() && scheduled.compareAndSet(false, true)) {
            loop.execute(this::step);
        }
    }
}
