package dev.millrace.connector.support;

import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import java.util.List;
import java.util.Objects;

/** A source task that passes on the events of a reader. Its start begins the reader's thread. */
public abstract class ReadAheadTask extends TableSourceTask {

    private static final long WAIT_MS = 50;

    protected final ReadAhead<List<SourceEvent>> queue;

    protected ReadAheadTask(int batchesAhead) {
        queue = new ReadAhead<>(batchesAhead);
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {
        return Objects.requireNonNullElse(queue.poll(WAIT_MS), List.of());
    }

    @Override
    public boolean isCaughtUp() {
        return queue.isCaughtUp();
    }

    @Override
    public boolean wantsCommits() {
        return false;
    }

    @Override
    public void stop() {
        queue.close();
        queue.awaitEnd();
    }
}
