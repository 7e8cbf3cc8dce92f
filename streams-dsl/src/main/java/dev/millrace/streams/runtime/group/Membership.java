package dev.millrace.streams.runtime.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.streams.config.StandbySettings;
import dev.millrace.streams.plan.TaskId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One thread's membership in the group. It is static, so after a crash the broker returns the previous assignment at once, without a rebalance.
 *
 * <p>The leader echoes a line of each subscription, by which a member recognizes such an inherited assignment. If it was made for the same
 * topology and address, its tasks start, and a rebalance follows later for changes such as new partitions. Otherwise they wait for a rebalance.
 * The stream thread only.
 */
public final class Membership {

    /** Lets the other threads of a restarted process take their assignments first. */
    static final long REBALANCE_DELAY_MS = 5_000;

    /** Enough for the last member to join. A rebalance that waits for others must not hold up the tasks. */
    static final long JOIN_WAIT_MS = 250;

    /** Enough for the first member to join: the others follow after their next heartbeat and their tasks' turn. */
    static final long HEARTBEATS_WAIT_MS = 3L * StandbySettings.HEARTBEAT_INTERVAL_MS;

    private static final String MEMBER = "member ";
    private static final String STATE = "state ";
    private static final long NEVER = Long.MAX_VALUE;

    private final String incarnation = UUID.randomUUID().toString();
    private final Supplier<Map<TaskId, Long>> localState;
    private final LongSupplier nowMs;
    private final long joinWaitMs;
    private String fingerprint = "";
    private boolean usable = true;
    private long rebalanceAtMs = NEVER;
    private long joiningUntilMs = Long.MIN_VALUE;

    public Membership(Supplier<Map<TaskId, Long>> localState, LongSupplier nowMs) {
        this(localState, nowMs, false);
    }

    /** @param awaitsHeartbeats whether the tasks pause until the other members have learnt of a rebalance; these need short heartbeats */
    public Membership(Supplier<Map<TaskId, Long>> localState, LongSupplier nowMs, boolean awaitsHeartbeats) {
        this.joinWaitMs = awaitsHeartbeats ? HEARTBEATS_WAIT_MS : JOIN_WAIT_MS;
        this.localState = localState;
        this.nowMs = nowMs;
    }

    /**
     * Returns this member's lines of its subscription.
     *
     * @param premises the facts that an assignment depends on
     */
    String subscriptionLines(String premises) {
        joiningUntilMs = nowMs.getAsLong() + joinWaitMs;
        fingerprint = UUID.nameUUIDFromBytes(premises.getBytes(UTF_8)).toString();
        var text = new StringBuilder(MEMBER + incarnation + " " + fingerprint + "\n");
        localState
                .get()
                .forEach((task, offsets) -> text.append(STATE)
                        .append(task.subTopology())
                        .append(' ')
                        .append(task.partition())
                        .append(' ')
                        .append(offsets)
                        .append('\n'));
        return text.toString();
    }

    /** Returns the line of a subscription that the leader adds to the member's assignment; empty if there is none. */
    static String echo(@Nullable ByteBuffer data) {
        return GroupView.lines(data).stream()
                .filter(line -> line.startsWith(MEMBER))
                .findAny()
                .orElse("");
    }

    /** Returns the tasks whose state a member has, with the sums of their offsets. */
    static Map<TaskId, Long> localState(@Nullable ByteBuffer subscriptionData) {
        var sums = new HashMap<TaskId, Long>();
        for (String line : GroupView.lines(subscriptionData)) {
            if (line.startsWith(STATE)) {
                String[] words = line.split(" ");
                sums.put(new TaskId(Integer.parseInt(words[1]), Integer.parseInt(words[2])), Long.parseLong(words[3]));
            }
        }
        return sums;
    }

    /** Returns whether the assignment can be used. An inherited order to shut down was meant for the previous run. */
    boolean onAssignment(@Nullable ByteBuffer data) {
        joiningUntilMs = Long.MIN_VALUE;
        String echo = echo(data);
        boolean inherited = !echo.isEmpty() && !echo.startsWith(MEMBER + incarnation);
        usable = !inherited || (echo.endsWith(fingerprint) && !GroupView.ordersShutdown(data));
        rebalanceAtMs = inherited ? nowMs.getAsLong() + (usable ? REBALANCE_DELAY_MS : 0) : NEVER;
        return usable;
    }

    /** Returns whether a new generation is likely at any moment. It would abort a transaction that commits with the old one. */
    public boolean expectsNewGeneration() {
        return nowMs.getAsLong() < joiningUntilMs;
    }

    public boolean assignmentIsUsable() {
        return usable;
    }

    /** Returns true once, when the thread has to start a rebalance. */
    public boolean takeRebalanceRequest() {
        boolean due = rebalanceAtMs != NEVER && nowMs.getAsLong() >= rebalanceAtMs;
        if (due) {
            rebalanceAtMs = NEVER;
        }
        return due;
    }
}
