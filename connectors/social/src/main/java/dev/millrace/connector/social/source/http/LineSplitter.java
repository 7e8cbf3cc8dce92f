package dev.millrace.connector.social.source.http;

import dev.millrace.connector.social.source.feed.Message;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits UTF-8 bytes into lines, and truncates long ones. Not thread-safe. */
final class LineSplitter {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final int bytesMax;
    private boolean truncated;

    LineSplitter(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Consumes the bytes, and passes on the lines that they complete. */
    void split(ByteBuffer bytes, Consumer<Message> lines) {
        while (bytes.hasRemaining()) {
            byte next = bytes.get();
            if (next == '\n') {
                lines.accept(new Message(line.toString(StandardCharsets.UTF_8), truncated));
                line.reset();
                truncated = false;
            } else if (next != '\r') {
                truncated = line.size() == bytesMax;
                if (!truncated) {
                    line.write(next);
                }
            }
        }
    }
}
