package dev.millrace.broker.log.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One opening of a {@link ChannelFile}. Counts its references: the {@link DescriptorCache} holds one, and so does each
 * system call in progress. The last release closes the channel, so its number is never reused during a call. Any thread.
 */
final class Descriptor {
    private final ChannelFile file;
    private final AtomicInteger references = new AtomicInteger(2);

    /** Null once closed: an idle file keeps its last descriptor, which should be small. */
    private @Nullable FileChannel channel;

    /** Whether the descriptor was used since the cache last looked. A lost update only changes the next victim. */
    private boolean used;

    /** Starts with the references of the cache and of the caller. */
    Descriptor(ChannelFile file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Returns the channel. The caller must hold a reference. */
    FileChannel channel() {
        return Objects.requireNonNull(channel);
    }

    /** Adds a reference. Returns false if the descriptor is closed. */
    boolean retain() {
        for (int now = references.get(); now > 0; now = references.get()) {
            if (references.compareAndSet(now, now + 1)) {
                used = true;
                return true;
            }
        }
        return false;
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            close();
        }
    }

    /** Returns whether the descriptor was used since the last call. */
    boolean clearUsed() {
        boolean was = used;
        used = false;
        return was;
    }

    /** Takes the cache's reference if it is the only one. The caller must then {@link #close} the descriptor. */
    boolean claimIfIdle() {
        return references.compareAndSet(1, 0);
    }

    void close() {
        try {
            channel().close();
        } catch (IOException e) {
            file.onCloseFailed(e);
        }
        channel = null;
    }
}
