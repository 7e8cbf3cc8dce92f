package dev.millrace.broker.metadata.image;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes each change to several subscribers, and is ready when all of them are. */
public final class ImageSubscribers implements ImageSubscriber {
    private final List<ImageSubscriber> subscribers = new ArrayList<>();

    public void add(ImageSubscriber subscriber) {
        subscribers.add(subscriber);
    }

    @Override
    public void onImage(ImageChange change, Runnable ready) {
        AtomicInteger outstanding = new AtomicInteger(subscribers.size() + 1);
        Runnable oneDone = () -> {
            if (outstanding.decrementAndGet() == 0) {
                ready.run();
            }
        };
        subscribers.forEach(subscriber -> subscriber.onImage(change, oneDone));
        oneDone.run();
    }
}
