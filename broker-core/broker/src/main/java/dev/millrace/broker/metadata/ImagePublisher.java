package dev.millrace.broker.metadata;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.metadata.image.ImageSubscribers;
import dev.millrace.broker.metadata.image.RemovedReplicas;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.statemachine.Loop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/**
 * Passes the quorum's images to a broker's subscribers, but only those with this process's registration. In others, the broker's roles
 * are those of another process, which may have had more records. Metadata loop only, unless a method says otherwise.
 */
public final class ImagePublisher {
    private static final long APPLY_WAIT_MS_MAX = 2_000;

    private record Waiter(long version, Runnable task) {}

    private final Loop loop;
    private final int nodeId;
    private final Uuid incarnation;
    private final ImageSubscribers subscribers = new ImageSubscribers();
    private final CompletableFuture<Void> firstApplied = new CompletableFuture<>();

    /** The versions before the changes that subscribers are still applying. */
    private final NavigableSet<Long> applying = new TreeSet<>();

    private final List<Waiter> waiters = new ArrayList<>();
    private final RemovedReplicas removed;
    private volatile ClusterImage image;
    private @Nullable ClusterImage published;
    private boolean stopped;

    public ImagePublisher(Loop loop, String clusterId, int nodeId, Uuid incarnation) {
        this.loop = loop;
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.removed = new RemovedReplicas(nodeId);
        this.image = ClusterImage.empty(clusterId);
    }

    /** Any thread. */
    public ClusterImage image() {
        return image;
    }

    public void subscribe(ImageSubscriber subscriber) {
        subscribers.add(subscriber);
    }

    /** Completes on the loop when all subscribers have applied their first image. Any thread. */
    public CompletableFuture<Void> firstApplied() {
        return firstApplied;
    }

    /** Returns the replicas that were removed since the subscribers' previous image. */
    public RemovedReplicas removedReplicas() {
        return removed;
    }

    public void onChange(ImageChange change, boolean fromSnapshot) {
        image = change.after();
        if (fromSnapshot) {
            // The earlier images may belong to metadata that the controllers have lost.
            removed.clear();
        } else {
            removed.add(change);
        }
        BrokerImage own = image.broker(nodeId);
        if (own == null || stopped || !own.incarnation().equals(incarnation)) {
            return;
        }
        if (published == null) {
            publish(since(ClusterImage.empty(image.clusterId())), true);
        } else {
            publish(published.version() == change.before().version() ? change : since(published), false);
        }
    }

    private ImageChange since(ClusterImage before) {
        Set<Uuid> topics = Stream.concat(before.topics().stream(), image.topics().stream())
                .map(TopicImage::id)
                .collect(Collectors.toSet());
        Set<AclBinding> acls = new HashSet<>(before.clients().acls());
        acls.addAll(image.clients().acls());
        return new ImageChange(before, image, topics, acls, true);
    }

    private void publish(ImageChange change, boolean first) {
        long versionBefore = change.before().version();
        published = change.after();
        applying.add(versionBefore);
        subscribers.onImage(
                change,
                () -> loop.execute(() -> {
                    applying.remove(versionBefore);
                    if (first && !stopped) {
                        firstApplied.complete(null);
                    }
                    releaseWaiters();
                }));
        removed.clear();
    }

    /** Runs a task when the subscribers have applied a version, or after a short time without it. */
    public void whenApplied(long version, Runnable task) {
        Waiter waiter = new Waiter(version, task);
        waiters.add(waiter);
        loop.scheduleIn(APPLY_WAIT_MS_MAX, () -> release(waiter));
        releaseWaiters();
    }

    private void releaseWaiters() {

        List.copyOf(waiters).stream()
                .filter(waiter -> waiter.version() <= (applying.isEmpty() ? image.version() : applying.first()))
                .forEach(this::release);
    }

    private void release(Waiter waiter) {
        if (waiters.remove(waiter)) {
            waiter.task().run();
        }
    }

    public void stop() {
        stopped = true;
    }
}
