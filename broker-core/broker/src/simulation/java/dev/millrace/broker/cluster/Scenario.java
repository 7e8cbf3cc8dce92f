package dev.millrace.broker.cluster;

import dev.millrace.broker.cluster.client.Load;
import dev.millrace.broker.cluster.world.Layout;
import dev.millrace.broker.cluster.world.Machine;
import dev.millrace.broker.cluster.world.Timeline;
import dev.millrace.broker.cluster.world.World;
import org.apache.kafka.common.protocol.ApiKeys;

/** The faults of a run. The seed chooses all that a scenario leaves open. */
enum Scenario {
    RANDOM_FAULTS {
        @Override
        void run(World world, Load load) {
            // The other runs have faults while the cluster is founded.
            if (!world.time().oneIn(10)) {
                warmUp(world, load);
            }
            new RandomFaults(world, load).run();
        }
    },

    /** A new node stores the quorum's leader, and restarts before it has the snapshot with the leader's address. */
    RESTART_BEFORE_FIRST_SNAPSHOT {
        @Override
        void run(World world, Load load) {
            warmUp(world, load);
            Machine joining = world.machine(3);
            world.links().drop(route -> route.key() == ApiKeys.FETCH_SNAPSHOT, UNTIL_HEALED_MS);
            joining.kill();
            joining.replaceDisk();
            // Each start asks a random controller first.
            for (int start = 0; start < 8; start++) {
                joining.start();
                world.time().runFor(150);
                joining.kill();
            }
        }
    };

    private static final long WARM_UP_MS = 300;
    private static final long UNTIL_HEALED_MS = Integer.MAX_VALUE;

    abstract void run(World world, Load load);

    Layout layout(Timeline time) {
        return this == RANDOM_FAULTS ? Layout.random(time) : new Layout(3, false, false, false);
    }

    private static void warmUp(World world, Load load) {
        world.await("the cluster is founded", () -> load.isRunning() && world.isInSync());
        world.time().runFor(WARM_UP_MS);
    }
}
