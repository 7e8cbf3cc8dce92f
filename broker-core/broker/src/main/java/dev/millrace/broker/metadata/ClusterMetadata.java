package dev.millrace.broker.metadata;

import dev.millrace.broker.metadata.command.MetadataCommand;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.metadata.image.ImageSubscribers;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.statemachine.Answer;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotControllerException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the controller of a standalone node on the metadata loop and publishes each committed cluster image to the subscribers.
 *
 * <pre>
 *   command -> decide -> MetadataLog.append ... committed -> image -> subscribers -> callback
 * </pre>
 *
 * The controller decides ahead of the log. If an entry is lost, every member ignores the entries that were decided on
 * top of it, because their image version does not match. {@link #submit} and {@link #image}: any thread.
 */
public final class ClusterMetadata implements MetadataService {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMetadata.class);

    private final Loop loop;
    private final MetadataLog log;
    private final Controller controller;
    private final ImageSubscribers subscribers = new ImageSubscribers();
    private final Deque<Decided> pending = new ArrayDeque<>();
    private volatile ClusterImage image;
    private volatile int controllerEpoch = -1;
    private Role role = Role.FOLLOWING;
    private Consumer<IOException> failureListener = failure -> {};

    private enum Role {
        FOLLOWING,
        LEADING,
        FAILED
    }

    /** A decision whose log entry is not committed yet. */
    private record Decided(MetadataEntry entry, MetadataCommand command, List<Answer<?>> answers) {}

    /** @param controller starts from the empty image of this cluster; owned by this object afterwards */
    public ClusterMetadata(Loop loop, MetadataLog log, Controller controller) {
        this.loop = loop;
        this.log = log;
        this.controller = controller;
        this.image = controller.image();
    }

    /**
     * Sets the listener for a failure of the metadata log, after which no command can succeed. Call before
     * {@link #start}.
     */
    public void onLogFailure(Consumer<IOException> newFailureListener) {
        failureListener = newFailureListener;
    }

    /** Adds a subscriber. Call before {@link #start}. */
    @Override
    public void subscribe(ImageSubscriber subscriber) {
        subscribers.add(subscriber);
    }

    /**
     * Replays the log, then publishes the resulting image to the subscribers as one change. Metadata loop only.
     *
     * @param ready runs when every subscriber has applied the image
     * @throws IOException when the log can't be read
     */
    public void start(Runnable ready) throws IOException {
        Follower follower = new Follower();
        log.start(follower);
        follower.goLive(ready);
    }

    /** Returns the latest committed image. Any thread. */
    @Override
    public ClusterImage image() {
        return image;
    }

    /** Returns the epoch of the controller on this broker; -1 if this broker has never been the controller. */
    @Override
    public int controllerEpoch() {
        return controllerEpoch;
    }

    /**
     * Submits a command to the controller. Its callback is answered when the decision is committed and applied on this
     * broker. Any thread.
     */
    @Override
    public void submit(MetadataCommand command) {
        loop.execute(() -> decide(command));
    }

    private void decide(MetadataCommand command) {
        if (role != Role.LEADING) {
            command.fail(
                    role == Role.FAILED
                            ? new KafkaStorageException("The metadata log has failed.")
                            : new NotControllerException("This broker is not the controller."));
            return;
        }
        Decision<MetadataEvent> decision = controller.decide(command, loop.nowMs());
        Decided decided = new Decided(
                new MetadataEntry(controllerEpoch, controller.image().version(), decision.events()),
                command,
                decision.answers());
        if (decision.events().isEmpty()) {
            // The answer may depend on earlier decisions that are not committed yet.
            if (pending.isEmpty()) {
                answer(decided);
            } else {
                pending.addLast(decided);
            }
            return;
        }
        try {
            log.append(decided.entry());
        } catch (ApiException e) {
            command.fail(e);
            return;
        }
        controller.applyAll(decision.events());
        pending.addLast(decided);
    }

    private static void answer(Decided decided) {
        for (Answer<?> answer : decided.answers()) {
            answerOne(answer);
        }
    }

    private static <R> void answerOne(Answer<R> answer) {
        answer.callback().answer(answer.value());
    }

    private void publish(ImageChange change, Runnable ready) {
        image = change.after();
        subscribers.onImage(change, ready);
    }

    private void failPending(ApiException error) {
        List<Decided> lost = new ArrayList<>(pending);
        pending.clear();
        controller.revertTo(image);
        lost.forEach(decided -> decided.command().fail(error));
    }

    /**
     * Applies committed entries: merges the replayed ones into one change, then publishes each entry as its own change.
     */
    private final class Follower implements MetadataLog.Listener {

        private @Nullable ImageBuilder replay = new ImageBuilder(image);
        private long replayedVersion = image.version();

        @Override
        public void onCommitted(MetadataEntry entry) {
            long version = replay == null ? image.version() : replayedVersion;
            if (entry.imageVersion() != version) {
                LOG.warn(
                        "stale metadata entry ignored imageVersion={} version={} controllerEpoch={}",
                        entry.imageVersion(),
                        version,
                        entry.controllerEpoch());
            } else if (replay != null) {
                entry.events().forEach(replay::apply);
                replayedVersion++;
            } else {
                ImageBuilder next = new ImageBuilder(image);
                entry.events().forEach(next::apply);
                onChange(entry, next.build(version + 1));
            }
        }

        private void onChange(MetadataEntry entry, ImageChange change) {
            Decided own = pending.peekFirst();
            if (own != null
                    && own.entry().controllerEpoch() == entry.controllerEpoch()
                    && own.entry().imageVersion() == entry.imageVersion()) {
                List<Decided> done = takeDone();
                publish(change, () -> done.forEach(ClusterMetadata::answer));
            } else {
                controller.revertTo(change.after());
                publish(change, () -> {});
            }
        }

        /** Removes the decision of the committed entry, and the following ones that needed no entry. */
        private List<Decided> takeDone() {
            List<Decided> done = new ArrayList<>();
            done.add(pending.removeFirst());
            while (!pending.isEmpty() && pending.getFirst().entry().events().isEmpty()) {
                done.add(pending.removeFirst());
            }
            return done;
        }

        /** Publishes the replayed state. Each later entry is a change of its own. */
        void goLive(Runnable ready) {
            ImageBuilder replayed = Objects.requireNonNull(replay);
            replay = null;
            ImageChange change = replayed.build(replayedVersion);
            controller.revertTo(change.after());
            LOG.debug(
                    "metadata replayed version={} topics={}",
                    replayedVersion,
                    change.after().topics().size());
            publish(change, ready);
        }

        @Override
        public void onLeading(int epoch) {
            controllerEpoch = epoch;
            role = Role.LEADING;
            if (replay == null) {
                controller.revertTo(image);
            }
        }

        @Override
        public void onResigned() {
            role = Role.FOLLOWING;
            failPending(new NotControllerException("This broker has lost the controllership."));
        }

        @Override
        public void onFailed(IOException cause) {
            role = Role.FAILED;
            LOG.error("metadata log failed; topics and configs can't be changed until the broker restarts", cause);
            failPending(new KafkaStorageException("The metadata log has failed.", cause));
            failureListener.accept(cause);
        }
    }
}
