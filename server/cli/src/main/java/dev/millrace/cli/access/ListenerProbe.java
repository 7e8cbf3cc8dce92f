package dev.millrace.cli.access;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which security a broker's listener expects, from its answer to one plain request without credentials. Kafka's
 * clients can't tell: they lose the connection and try again until their time is up.
 */
final class ListenerProbe {

    enum Security {
        NONE,
        SASL,
        /** With or without a login inside. */
        TLS
    }

    private static final Logger LOG = LoggerFactory.getLogger(ListenerProbe.class);

    private static final int QUICK_TIMEOUT_MS = 500;
    private static final int TIMEOUT_MS = 2_000;
    private static final int ADDRESSES_MAX = 3;

    /** The first two bytes of a TLS record with an alert. */
    private static final int TLS_ALERT = 0x1503;

    private ListenerProbe() {}

    /** Returns whether the first address is known to speak TLS. Quick, and no failed login in the broker's log. */
    static boolean speaksTls(List<String> addresses) {
        return addresses.stream()
                .limit(1)
                .flatMap(address -> ask(address, ApiKeys.API_VERSIONS, QUICK_TIMEOUT_MS).stream())
                .anyMatch(Security.TLS::equals);
    }

    /** Returns the security of the first address that answers. */
    static Optional<Security> security(List<String> addresses) {
        return addresses.stream()
                .limit(ADDRESSES_MAX)
                .flatMap(address -> ask(address, ApiKeys.SASL_HANDSHAKE, TIMEOUT_MS).stream())
                .findFirst();
    }

    /**
     * Returns the addresses without those that stay silent, unless all do. A client that picks a frozen broker for its first
     * request waits for its timeout.
     */
    static String withoutSilent(String servers) {
        List<String> all = ConnectorDefinition.list(servers);
        if (all.size() == 1) {
            return servers;
        }
        List<String> others = all.stream().filter(address -> !isSilent(address)).toList();
        return others.isEmpty() || others.equals(all) ? servers : String.join(",", others);
    }

    private static boolean isSilent(String address) {
        try {
            exchange(address, ApiKeys.API_VERSIONS, QUICK_TIMEOUT_MS);
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return e instanceof SocketTimeoutException; // The client notices other failures at once.
        }
    }

    private static Optional<Security> ask(String address, ApiKeys api, int timeoutMs) {
        try {
            return exchange(address, api, timeoutMs);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("No answer to the probe: address={} error={}", address, e.toString());
            return Optional.empty();
        }
    }

    private static Optional<Security> exchange(String address, ApiKeys api, int timeoutMs) throws IOException {
        try (var socket = new Socket()) {
            String host = Utils.getHost(address);
            Integer port = Utils.getPort(address);
            if (host == null || port == null) {
                return Optional.empty();
            }
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(request(api));
            var response = new DataInputStream(socket.getInputStream());
            if (response.readInt() >>> Short.SIZE == TLS_ALERT) {
                return Optional.of(Security.TLS);
            }
            response.skipNBytes(Integer.BYTES); // The correlation id.
            boolean sasl = response.readShort() == Errors.UNSUPPORTED_SASL_MECHANISM.code();
            return Optional.of(sasl ? Security.SASL : Security.NONE);
        }
    }

    /** Returns version 1 of a request with an empty client id, and for a handshake with an empty mechanism. */
    private static byte[] request(ApiKeys api) {
        int size = 3 * Short.BYTES + Integer.BYTES + (api == ApiKeys.SASL_HANDSHAKE ? Short.BYTES : 0);
        return ByteBuffer.allocate(Integer.BYTES + size)
                .putInt(size)
                .putShort(api.id)
                .putShort((short) 1)
                .array();
    }
}
