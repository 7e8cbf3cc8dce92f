package dev.millrace.broker.partition;

import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Confirms without a write that no other broker has taken over a partition, like Raft's read index. A successor would come from the ISR,
 * and would have stopped fetching. So each member has to fetch twice after the question: its first request may have left before it, but
 * the second follows the response to the first. Partition's loop only, unless a method says otherwise.
 */
public final class LeadershipCheck {

    private static final class Follower {
        /** The latest question when the follower's previous fetch arrived. */
        private long seen;

        private volatile long confirmed;
    }

    private record Question(long number, Loop.Timer deadline, ResponseCallback<Boolean> callback) {}

    private final Partition partition;
    private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();
    private final ArrayDeque<Question> open = new ArrayDeque<>(1);
    private volatile long latest;

    LeadershipCheck(Partition partition) {
        this.partition = partition;
    }

    /** Answers once this broker is known to have led the partition at some time after the call. */
    public void confirm(long timeoutMs, ResponseCallback<Boolean> callback) {
        if (partition.leadingOrNull() == null) {
            callback.fail(Leadership.Absent.NOT_LEADER.error());
            return;
        }
        long number = latest + 1;
        if (isConfirmed(number)) {
            callback.answer(true);
            return;
        }
        latest = number;
        open.add(new Question(number, partition.loop().scheduleIn(timeoutMs, () -> expire(number)), callback));
        partition.replication().pendingFetches().retryAll();
    }

    /** Returns whether a follower's fetch should be answered at once, so that it sends the next. Any thread. */
    public boolean awaits(int replica) {
        return latest > 0 && confirmedBy(replica) < latest;
    }

    /** Counts a fetch. Leave out the repetition of a fetch that got no response. */
    public void onFetch(FollowerFetch fetch) {
        if (awaits(fetch.replica())) {
            Leadership.Leading leading = partition.leadingOrNull();
            if (leading != null && leading.leaderEpoch() == fetch.leaderEpoch()) {
                Follower follower = followers.computeIfAbsent(fetch.replica(), replica -> new Follower());
                follower.confirmed = follower.seen;
                follower.seen = latest;
                release();
            }
        }
    }

    boolean hasQuestions() {
        return !open.isEmpty();
    }

    /** Answers the confirmed questions. Call when the ISR or the broker's session may have changed. */
    void release() {
        while (!open.isEmpty() && isConfirmed(open.element().number())) {
            next().answer(true);
        }
    }

    void failAll(ApiException error) {
        while (!open.isEmpty()) {
            next().fail(error);
        }
    }

    private void expire(long number) {
        while (!open.isEmpty() && open.element().number() <= number) {
            next().fail(new TimeoutException("The in-sync replicas have not confirmed the leader in time."));
        }
    }

    private ResponseCallback<Boolean> next() {
        Question question = open.remove();
        question.deadline().cancel();
        return question.callback();
    }

    private boolean isConfirmed(long number) {
        ReplicaCluster cluster = partition.cluster();
        if (cluster == null) {
            return true;
        }
        // An eligible replica outside the ISR (KIP-966) is elected only after this broker's session has ended.
        return (partition.image().recovery().eligible().isEmpty() || !cluster.isIsolated())
                && partition.replication().isr().allMembers(replica -> confirmedBy(replica) >= number);
    }

    private long confirmedBy(int replica) {
        Follower follower = followers.get(replica);
        return follower == null ? 0 : follower.confirmed;
    }
}
