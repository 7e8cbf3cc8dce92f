package dev.millrace.cli.command.server;

import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Stops a server on SIGTERM, also while its start waits for other nodes. Thread-safe. */
final class ServerStop {

    private final Thread starter = Thread.currentThread();
    private final CompletableFuture<Optional<MillraceServer>> started = new CompletableFuture<>();
    private volatile boolean requested;

    /** Starts the server; empty if {@link #stop} has ended the start. Only the thread that created this object. */
    Optional<MillraceServer> start(ServerConfig settings, Consumer<String> onWait) {
        Optional<MillraceServer> server = Optional.empty();
        try {
            MillraceServer assembled = MillraceServer.assemble(settings);
            assembled.onWait(onWait);
            assembled.startParts(null);
            server = Optional.of(assembled);
        } catch (RuntimeException e) {
            if (!requested) {
                throw e;
            }
            LoggerFactory.getLogger(ServerStop.class).info("Stopped before the node was ready: {}", e.getMessage());
        } finally {
            onStartEnded(server);
        }
        return server;
    }

    private synchronized void onStartEnded(Optional<MillraceServer> server) {
        // Clears an interrupt that came too late to end the start.
        Thread.interrupted();
        started.complete(server);
    }

    /** Returns when the server has closed. */
    void stop() {
        synchronized (this) {
            requested = true;
            if (!started.isDone()) {
                starter.interrupt();
            }
        }
        started.join().ifPresent(MillraceServer::close);
    }
}
