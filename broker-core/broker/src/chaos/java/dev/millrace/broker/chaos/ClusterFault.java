package dev.millrace.broker.chaos;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/** The faults of a single node. */
enum ClusterFault {
    KILL,
    PAUSE,
    CUT_FROM_ALL,
    /** Clients still reach the node, which may believe that it leads. */
    CUT_FROM_NODES,
    TERMINATE;

    /** Longer than an election and a broker's session together. */
    private static final int DURATION_MS_MIN = 9_000;

    /** Longer than replica.lag.time.max.ms. */
    private static final int DURATION_MS_MAX = 16_000;

    /** Causes the fault, and ends it after a random time. A process may return before its session has expired. */
    void strike(KillableCluster cluster, int id, Random random) throws Exception {
        int durationMs = random.nextInt(DURATION_MS_MIN, DURATION_MS_MAX);
        switch (this) {
            case KILL -> {
                cluster.kill(List.of(id));
                Load.pause(random, DURATION_MS_MIN);
                cluster.restart(List.of(id));
            }
            case TERMINATE -> {
                cluster.terminate(id);
                cluster.restart(List.of(id));
            }
            case PAUSE -> cluster.pause(id, durationMs);
            case CUT_FROM_ALL, CUT_FROM_NODES -> {
                cluster.cut(id, peer -> this == CUT_FROM_ALL || peer != SilentProxy.CLIENT);
                await().pollDelay(Duration.ofMillis(durationMs)).forever().untilAsserted(cluster::heal);
            }
        }
    }
}
