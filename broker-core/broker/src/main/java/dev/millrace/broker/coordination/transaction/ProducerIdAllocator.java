package dev.millrace.broker.coordination.transaction;

import dev.millrace.broker.metadata.image.ProducerIdBlock;
import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;

/**
 * Allocates unique producer ids from blocks of ids. The unused ids of a block are lost when the broker stops. Any
 * thread.
 */
public final class ProducerIdAllocator {

    private final Loop loop;
    private final Blocks blocks;
    private final ArrayDeque<ResponseCallback<Long>> waiting = new ArrayDeque<>();
    private long next;
    private long end;
    private boolean fetching;

    /** Port to the controller, which allocates the blocks (AllocateProducerIds, key 67). */
    @FunctionalInterface
    public interface Blocks {
        /** Requests a block. The callback may be answered on any thread. */
        void allocate(ResponseCallback<ProducerIdBlock> callback);
    }

    /** @param loop owns the current block */
    public ProducerIdAllocator(Loop loop, Blocks blocks) {
        this.loop = loop;
        this.blocks = blocks;
    }

    /**
     * Answers with an unused id, on the loop. Fails with COORDINATOR_LOAD_IN_PROGRESS if no block is available, because
     * all producers retry this error.
     */
    public void next(ResponseCallback<Long> callback) {
        loop.execute(() -> {
            waiting.add(callback);
            serve();
        });
    }

    private void serve() {
        while (!waiting.isEmpty() && next < end) {
            waiting.remove().answer(next++);
        }
        if (!waiting.isEmpty() && !fetching) {
            fetching = true;
            blocks.allocate(ResponseCallback.on(loop, this::onBlock, this::onRefused));
        }
    }

    private void onBlock(ProducerIdBlock block) {
        fetching = false;
        next = block.firstId();
        end = block.firstId() + block.size();
        serve();
    }

    private void onRefused(ApiException error) {
        fetching = false;
        List<ResponseCallback<Long>> refused = new ArrayList<>(waiting);
        waiting.clear();
        refused.forEach(callback -> callback.fail(
                new CoordinatorLoadInProgressException("No producer ids available: " + error.getMessage())));
    }
}
