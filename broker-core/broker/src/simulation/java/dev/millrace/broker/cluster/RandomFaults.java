package dev.millrace.broker.cluster;

import dev.millrace.broker.cluster.client.Load;
import dev.millrace.broker.cluster.world.Layout;
import dev.millrace.broker.cluster.world.Machine;
import dev.millrace.broker.cluster.world.Route;
import dev.millrace.broker.cluster.world.World;
import dev.millrace.simulation.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** Injects overlapping faults and operator actions. Each run uses a random subset of the kinds, so that rare sequences occur. */
final class RandomFaults {
    private static final int FAULTS = 5;
    private static final int FAULTS_IN_LONG_RUN = 20;
    private static final int KINDS_MAX = 8;
    private static final int INTERVAL_MS_MAX = 1_200;
    private static final int DURATION_MS_MAX = 3_500;
    private static final int DISK_CHANGES_MAX = 30;
    private static final List<ApiKeys> SLOW_KEYS = List.of(
            ApiKeys.ALTER_PARTITION,
            ApiKeys.ALTER_PARTITION,
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.BROKER_HEARTBEAT,
            ApiKeys.BROKER_REGISTRATION,
            ApiKeys.PRODUCE,
            ApiKeys.END_TXN);

    private final World world;
    private final Timeline time;
    private final Load load;
    private final LossBudget budget;

    /** One target per partition. Kafka's controller never completes a reassignment that only drops replicas of a running one. */
    private final Map<TopicPartition, List<Integer>> targets = new HashMap<>();

    private enum Kind {
        ISOLATE,
        CUT_ONE_WAY,
        CUT_REPLICATION,
        CUT_METADATA,
        DEPOSE,
        FLAKY_NETWORK,
        SLOW_API,
        PAUSE,
        PAUSE_THREAD,
        RESTART,
        KILL,
        KILL_IN_WRITE,
        POWER_LOSS,
        BLACKOUT,
        WIPE,
        REASSIGN,
        ELECT,
        DELETE_RECORDS
    }

    RandomFaults(World world, Load load) {
        this.world = world;
        this.time = world.time();
        this.load = load;
        this.budget = new LossBudget(world);
    }

    void run() {
        List<Kind> kinds = Stream.generate(() -> time.anyOf(List.of(Kind.values())))
                .limit(time.random().nextInt(2, KINDS_MAX + 1))
                .toList();
        int faults = Integer.getInteger("faults", time.oneIn(8) ? FAULTS_IN_LONG_RUN : FAULTS);
        for (int fault = 0; fault < faults; fault++) {
            inject(
                    time.anyOf(kinds),
                    world.anyMachine(),
                    1 + time.random().nextInt(time.oneIn(4) ? DURATION_MS_MAX / 10 : DURATION_MS_MAX));
            time.runFor(time.random().nextInt(INTERVAL_MS_MAX));
        }
    }

    private void inject(Kind kind, Machine machine, int durationMs) {
        int node = machine.id();
        time.trace(() -> "fault " + kind + " host " + node + " for " + durationMs);
        Runnable restart = () -> time.after(durationMs / 2, machine::start);
        switch (kind) {
            case ISOLATE -> obstruct(route -> route.crosses(node), durationMs);
            case CUT_ONE_WAY -> {
                int other = world.anyMachine().id();
                obstruct(
                        route -> route.crosses(node) && route.from() == node && (other == node || route.to() == other),
                        durationMs);
            }
            case CUT_REPLICATION ->
                obstruct(route -> route.crosses(node) && route.port() == Route.BROKER_PORT, durationMs);
            case CUT_METADATA ->
                obstruct(
                        route -> route.crosses(node)
                                && route.port() == Route.CONTROLLER_PORT
                                && route.key() == ApiKeys.FETCH,
                        durationMs);
            case DEPOSE -> obstruct(route -> route.sustainsLeader(node), durationMs);
            case FLAKY_NETWORK -> obstruct(route -> time.oneIn(10), durationMs);
            case SLOW_API -> {
                ApiKeys key = time.anyOf(SLOW_KEYS);
                world.links().delay(route -> route.key() == key && time.oneIn(2), 2L * durationMs, DURATION_MS_MAX);
            }
            case PAUSE -> machine.process().pause(durationMs);
            case PAUSE_THREAD -> machine.process().pauseOneThread(durationMs);
            case RESTART -> {
                if (machine.isReady()) {
                    machine.stop(restart);
                }
            }
            case KILL -> {
                if (budget.spend(machine, false)) {
                    machine.kill();
                    restart.run();
                }
            }
            case KILL_IN_WRITE -> killInWrite(machine, restart);
            case POWER_LOSS -> failPower(machine, durationMs / 2);
            case BLACKOUT ->
                (world.layout().flushes() ? world.machines() : List.of(machine))
                        .forEach(each -> failPower(each, time.random().nextInt(durationMs) / 2));
            case WIPE -> wipe(machine, restart);
            case REASSIGN -> reassign();
            case ELECT -> load.administrator().electPreferredLeaders();
            case DELETE_RECORDS -> Load.PARTITIONS.forEach(partition -> load.deleteRecords(partition, Long.MAX_VALUE));
        }
    }

    private void obstruct(Predicate<Route> routes, int durationMs) {
        switch (time.random().nextInt(3)) {
            case 0 -> world.links().drop(routes, durationMs);
            case 1 -> world.links().hold(routes, durationMs);
            default -> world.links().delay(routes, durationMs, durationMs);
        }
    }

    private void killInWrite(Machine machine, Runnable restart) {
        boolean powerFails = time.oneIn(2);
        if (budget.spend(machine, powerFails && !world.layout().flushes())) {
            machine.killInWrite(time.random().nextInt(DISK_CHANGES_MAX), () -> {
                if (powerFails) {
                    machine.failPower();
                }
                restart.run();
            });
        }
    }

    private void failPower(Machine machine, int durationMs) {
        if (budget.spend(machine, !world.layout().flushes())) {
            machine.failPower();
            time.after(durationMs, machine::start);
        }
    }

    /** Requires complete starts: before them, the node may be one of only two voters. */
    private void wipe(Machine machine, Runnable restart) {
        if (world.machines().stream().allMatch(Machine::isReady) && budget.spend(machine, true)) {
            machine.kill();
            machine.replaceDisk();
            restart.run();
        }
    }

    private void reassign() {
        for (TopicPartition partition : Load.ALL) {
            List<Integer> target = targets.computeIfAbsent(
                    partition,
                    first -> shuffled(world.machines().stream().map(Machine::id).toList())
                            .subList(0, Layout.REPLICAS));
            load.administrator().reassign(partition, shuffled(target));
        }
        time.after(time.random().nextInt(INTERVAL_MS_MAX), load.administrator()::electPreferredLeaders);
    }

    private List<Integer> shuffled(List<Integer> nodes) {
        List<Integer> copy = new ArrayList<>(nodes);
        Collections.shuffle(copy, time.random());
        return copy;
    }
}
