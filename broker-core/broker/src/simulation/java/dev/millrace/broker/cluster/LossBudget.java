package dev.millrace.broker.cluster;

import dev.millrace.broker.cluster.world.Machine;
import dev.millrace.broker.cluster.world.World;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps faults within the promise of min.insync.replicas=2. The controller can't tell a kill from a loss of records
 * (KIP-966). So a node may lose records only if no other has ended abruptly since all replicas were in sync, and the reverse.
 */
final class LossBudget {
    private final World world;
    private final Set<Machine> endedAbruptly = new HashSet<>();
    private boolean recordsLost;

    LossBudget(World world) {
        this.world = world;
    }

    /** Returns whether the machine's process may end abruptly, and counts that end if so. */
    boolean spend(Machine machine, boolean losesRecords) {
        if (world.isInSync()) {
            endedAbruptly.clear();
            recordsLost = false;
        }
        if ((recordsLost || losesRecords) && endedAbruptly.stream().anyMatch(other -> other != machine)) {
            return false;
        }
        endedAbruptly.add(machine);
        recordsLost |= losesRecords;
        return true;
    }
}
