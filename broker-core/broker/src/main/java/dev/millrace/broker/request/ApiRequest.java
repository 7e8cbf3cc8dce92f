package dev.millrace.broker.request;

import java.net.InetAddress;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/**
 * A decoded request and its sender. Record batches in the body are slices of the receive buffer: they are valid until
 * the request's callback is answered.
 */
public record ApiRequest<Q extends AbstractRequest>(RequestHeader header, Q body, Peer peer)
        implements AuthorizableRequestContext {

    /**
     * The client's end of the connection.
     *
     * @param principal ANONYMOUS until the client has logged in
     * @param listener the listener's name, which selects the addresses in metadata responses
     * @param software the client library, as reported by the client
     */
    public record Peer(
            String connectionId,
            InetAddress address,
            int port,
            KafkaPrincipal principal,
            String listener,
            SecurityProtocol protocol,
            Software software) {

        /** Returns the address in the format in which groups list their members: {@code /127.0.0.1}. */
        public String host() {
            return "/" + address.getHostAddress();
        }

        /** Returns the principal's name, to which quotas apply. */
        public String user() {
            return principal.getName();
        }

        /** Returns a copy with the client library that ApiVersions reported. */
        public Peer with(Software reported) {
            return new Peer(connectionId, address, port, principal, listener, protocol, reported);
        }

        /** Returns a copy with the principal that has logged in. */
        public Peer with(KafkaPrincipal authenticated) {
            return new Peer(connectionId, address, port, authenticated, listener, protocol, software);
        }
    }

    /** The name and version of a client library (KIP-511). */
    public record Software(String name, String version) {

        /** Stands for clients that report nothing. */
        public static final Software UNKNOWN = new Software("unknown", "unknown");

        /** Bounds the memory per connection: the name is kept until it closes. */
        private static final int CHARS_MAX = 256;

        /**
         * Reads the client library from an ApiVersions request. Missing, invalid and overlong values become "unknown".
         */
        public static Software of(ApiVersionsRequest request) {
            return request.isValid()
                    ? new Software(
                            orUnknown(request.data().clientSoftwareName()),
                            orUnknown(request.data().clientSoftwareVersion()))
                    : UNKNOWN;
        }

        private static String orUnknown(String reported) {
            return reported.isEmpty() || reported.length() > CHARS_MAX ? UNKNOWN.name : reported;
        }
    }

    /** Returns a request of the same sender with another body. */
    public ApiRequest<Q> with(Q part) {
        return new ApiRequest<>(header, part, peer);
    }

    @Override
    public String listenerName() {
        return peer.listener();
    }

    @Override
    public SecurityProtocol securityProtocol() {
        return peer.protocol();
    }

    @Override
    public KafkaPrincipal principal() {
        return peer.principal();
    }

    @Override
    public InetAddress clientAddress() {
        return peer.address();
    }

    @Override
    public int requestType() {
        return header.apiKey().id;
    }

    @Override
    public int requestVersion() {
        return header.apiVersion();
    }

    @Override
    public int correlationId() {
        return header.correlationId();
    }

    @Override
    public String clientId() {
        return header.clientId() == null ? "" : header.clientId();
    }

    public short version() {
        return header.apiVersion();
    }
}
