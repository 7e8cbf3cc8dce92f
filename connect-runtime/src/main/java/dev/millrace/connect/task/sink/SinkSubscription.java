package dev.millrace.connect.task.sink;

import dev.millrace.rows.contract.problem.Code;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Subscribes a sink task, and requests all partitions for it while its tables must change in one transaction. Task's thread only. */
final class SinkSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(SinkSubscription.class);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(2);

    /** The longest wait for a new topic's partitions. If they don't come in this time, another program in the consumer group has them. */
    private static final long DISCOVERY_MS_MAX = 35_000;

    private final Consumer<byte[], byte[]> consumer;
    private final SoleTaskAssignor.Wish wish;
    private final @Nullable String replayTopic;
    private @Nullable PatternSubscription pattern;
    private Predicate<String> reads = topic -> false;
    private List<TopicPartition> awaited = List.of();
    private long awaitedSinceMs;

    SinkSubscription(Consumer<byte[], byte[]> consumer, SoleTaskAssignor.Wish wish, @Nullable String replayTopic) {
        this.consumer = consumer;
        this.wish = wish;
        this.replayTopic = replayTopic;
    }

    void start(Collection<String> topics, ConsumerRebalanceListener listener) {
        reads = Set.copyOf(topics)::contains;
        consumer.subscribe(
                Stream.concat(topics.stream(), Stream.ofNullable(replayTopic)).toList(), listener);
    }

    void start(Pattern topics, ConsumerRebalanceListener listener, long nowMs) {
        reads = topics.asMatchPredicate();
        Pattern all = replayTopic == null
                ? topics
                : Pattern.compile(Pattern.quote(replayTopic) + "|" + topics, topics.flags());
        pattern = new PatternSubscription(consumer, all, listener);
        pattern.update(nowMs);
    }

    void update(boolean wantsAll, long nowMs) {
        if (pattern != null) {
            pattern.update(nowMs);
        }
        if (!wish.usual.isEmpty()
                && wantsAll != wish.isWanted
                && !consumer.assignment().isEmpty()) {
            wish.isWanted = wantsAll;
            if (wantsAll != wish.isGranted) {
                consumer.enforceRebalance(wantsAll ? "one task needs all partitions" : "the tasks can share again");
            }
        }
    }

    boolean isSole() {
        return wish.isGranted;
    }

    /** Returns whether a rebalance is needed to get all partitions, and has not been tried. */
    boolean canBecomeSole() {
        return !wish.isGranted && wish.canAsk;
    }

    /** Returns false while the task has yet to get partitions of these topics. */
    boolean hasAll(Predicate<String> topics, long nowMs) {
        if (canBecomeSole() || consumer.assignment().isEmpty()) {
            return false;
        }
        try {
            if (isSole() && awaited.isEmpty()) {
                awaitedSinceMs = nowMs;
                awaited = consumer.listTopics(LIST_TIMEOUT).values().stream()
                        .flatMap(List::stream)
                        .filter(each -> reads.test(each.topic()) && topics.test(each.topic()))
                        .map(each -> new TopicPartition(each.topic(), each.partition()))
                        .toList();
            }
        } catch (TimeoutException | WakeupException e) {
            LOG.debug("The topics are not known yet: error={}", e.toString());
            return false;
        }
        if (!isSole() || !consumer.assignment().containsAll(awaited)) {
            if (isSole() && nowMs - awaitedSinceMs < DISCOVERY_MS_MAX) {
                return false;
            }
            Code.INCOMPLETE_TARGET.warn(
                    "Readers may see a part of a transaction, since the sink's partitions are not with one task; set {tasks.max} to 1.");
        }
        awaited = List.of();
        return true;
    }
}
