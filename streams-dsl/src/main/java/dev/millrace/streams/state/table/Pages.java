package dev.millrace.streams.state.table;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Provides the memory of {@link PackedRows}. Full-size pages are outside the heap: a restoration replaces all its rows every few seconds, and G1
 * answers that with a heap of several times their size. Only the collector frees such a page, maybe much later, so it is reused until then. Any
 * thread.
 */
final class Pages {

    static final int FULL_BYTES = 256 * 1024;

    private static final Deque<WeakReference<ByteBuffer>> UNUSED = new ConcurrentLinkedDeque<>();

    private Pages() {}

    /** Returns an empty page. */
    static ByteBuffer take(int bytes) {
        if (bytes != FULL_BYTES) {
            return ByteBuffer.allocate(bytes);
        }
        for (var unused = UNUSED.pollLast(); unused != null; unused = UNUSED.pollLast()) {
            ByteBuffer page = unused.get();
            if (page != null) {
                return page.clear();
            }
        }
        return DirectMemory.IS_LIMITED ? ByteBuffer.allocate(bytes) : ByteBuffer.allocateDirect(bytes);
    }

    /** Takes a page back. The caller must not use it again. */
    static void release(ByteBuffer page) {
        if (page.capacity() == FULL_BYTES) {
            UNUSED.addLast(new WeakReference<>(page));
        }
    }

    /** Loaded with the first full-size page. Some buildpacks allow 10 MB of direct memory, which the sockets need. */
    private static final class DirectMemory {
        static final boolean IS_LIMITED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-XX:MaxDirectMemorySize"));
    }
}
