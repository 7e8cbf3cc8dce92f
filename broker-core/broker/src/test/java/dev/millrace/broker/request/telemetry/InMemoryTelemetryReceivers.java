package dev.millrace.broker.request.telemetry;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;

/** Keeps received client metrics in memory. */
public final class InMemoryTelemetryReceivers implements TelemetryReceivers {

    record Received(Sender sender, ClientTelemetryPayload payload, int pushIntervalMs) {
        String text() {
            return StandardCharsets.UTF_8.decode(payload.data().duplicate()).toString();
        }
    }

    final List<Received> received = new ArrayList<>();
    private final Executor executor;

    /** Thrown by {@link #receive} if set. */
    RuntimeException failure;

    public InMemoryTelemetryReceivers(Executor executor) {
        this.executor = executor;
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public Executor executor() {
        return executor;
    }

    @Override
    public void receive(Sender sender, Payload payload, int pushIntervalMs) {
        if (failure != null) {
            throw failure;
        }
        ByteBuffer data = payload.data();
        if (!data.hasArray()) {
            throw new IllegalArgumentException("bytes that a receiver can't keep");
        }
        received.add(new Received(sender, payload, pushIntervalMs));
    }
}
