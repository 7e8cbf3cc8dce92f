package dev.millrace.resolver;

import dev.millrace.cli.progress.Figures;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.TransferEvent;

/** Reports each finished jar, and between them the file that is being downloaded. Any thread. */
final class DownloadProgress extends AbstractTransferListener {

    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(2);

    private final Consumer<String> lines;
    private long lastLineNs = System.nanoTime();

    DownloadProgress(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public synchronized void transferProgressed(TransferEvent event) {
        if (System.nanoTime() - lastLineNs >= QUIET_NS) {
            long total = event.getResource().getContentLength();
            print("Downloading " + name(event) + ": " + Figures.bytes(event.getTransferredBytes())
                    + (total > 0 ? " of " + Figures.bytes(total) : ""));
        }
    }

    @Override
    public synchronized void transferSucceeded(TransferEvent event) {
        if (name(event).endsWith(".jar")) {
            print("Downloaded and checked " + name(event) + " (" + Figures.bytes(event.getTransferredBytes()) + ")");
        }
    }

    private void print(String line) {
        lines.accept(line);
        lastLineNs = System.nanoTime();
    }

    private static String name(TransferEvent event) {
        String path = event.getResource().getResourceName();
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
