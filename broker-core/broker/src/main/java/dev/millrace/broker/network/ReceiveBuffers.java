package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.network.tls.TlsHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the buffer and size of each read from a socket. The rest of a partial frame is read directly into the frame's
 * buffer. While request memory is scarce, reads are small: the size bounds the cost of thousands of connections that
 * Netty has already scheduled for reading.
 */
public final class ReceiveBuffers implements RecvByteBufAllocator {

    private static final int SCARCE_READ_BYTES = 512;

    private final RequestMemory memory;
    private final @Nullable FrameReader frames;
    private final RecvByteBufAllocator fallback = new AdaptiveRecvByteBufAllocator();

    /** Sets the buffers of a channel whose pipeline is complete. Encrypted bytes never go into a frame's buffer. */
    public static void install(Channel channel, RequestMemory memory, FrameReader frames) {
        boolean isPlain = channel.pipeline().get(TlsHandler.NAME) == null;
        channel.config().setRecvByteBufAllocator(new ReceiveBuffers(memory, isPlain ? frames : null));
    }

    /** @param frames the connection's frame reader; null if a handler transforms the bytes before it */
    ReceiveBuffers(RequestMemory memory, @Nullable FrameReader frames) {
        this.memory = memory;
        this.frames = frames;
    }

    @Override
    @SuppressWarnings("deprecation") // only Netty calls this method
    public Handle newHandle() {
        return new DelegatingHandle(fallback.newHandle()) {
            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                return AllocationFailedException.allocate(() -> {
                    boolean scarce = memory.isScarce();
                    ByteBuf partialFrame = frames == null ? null : frames.nextReadBuffer(!scarce);
                    if (partialFrame != null) {
                        return partialFrame;
                    }
                    return scarce ? allocator.ioBuffer(SCARCE_READ_BYTES) : super.allocate(allocator);
                });
            }

            @Override
            public boolean continueReading() {
                return !memory.isScarce() && super.continueReading();
            }
        };
    }
}
