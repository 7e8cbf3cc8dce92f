package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.ConnectionMemory;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection that holds the overdraft of the {@link dev.millrace.broker.network.memory.RequestMemory} but sends its request too slowly while
 * others wait. Connection's loop only.
 */
final class StalledRequestTimeout {

    private final Connection connection;
    private final ConnectionMemory memory;
    private boolean scheduled;

    StalledRequestTimeout(Connection connection, ConnectionMemory memory) {
        this.connection = connection;
        this.memory = memory;
    }

    /** Checks the progress regularly while the connection holds the overdraft. */
    void watch() {
        if (!scheduled && memory.isOverdrawing()) {
            scheduled = true;
            long receivedBefore = memory.bytesReceived();
            connection.schedule(() -> check(receivedBefore), ConnectionMemory.STALL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void check(long receivedBefore) {
        scheduled = false;
        if (memory.isStalled(receivedBefore)) {
            connection.closeFor(
                    "its request arrives too slowly while others wait for memory (queued.max.request.bytes)");
        } else {
            watch();
        }
    }
}
