package dev.millrace.broker.network;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;

/**
 * Holds the network settings.
 *
 * @param listeners the listeners; port 0 binds any free port
 * @param threads num.network.threads
 * @param requestBytesMax socket.request.max.bytes
 * @param queuedBytesMax queued.max.request.bytes: limit for all unanswered requests together
 * @param structuredBytesMax maximum size of a request without its record batches; also bounds its cost once decoded
 * @param idleMsMax connections.max.idle.ms; no limit if not positive
 * @param sendBufferBytes socket.send.buffer.bytes; -1 for the kernel's auto-tuning
 * @param receiveBufferBytes socket.receive.buffer.bytes; -1 for the kernel's auto-tuning
 * @param backlog socket.listen.backlog.size
 * @param connections the connection limits from the configuration file
 * @param secured the settings of each listener that has security, by name
 */
public record NetworkConfig(
        List<Endpoint> listeners,
        int threads,
        int requestBytesMax,
        long queuedBytesMax,
        int structuredBytesMax,
        long idleMsMax,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog,
        ConnectionLimits connections,
        Map<String, ListenerSettings> secured) {}
