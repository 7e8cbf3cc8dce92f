package dev.millrace.broker.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/** Decodes request frames. Stateless. Any thread. */
public final class RequestCodec {

    private static final long HEAP_BYTES_PER_BYTE = 16;

    private final SupportedVersions served;

    public RequestCodec(SupportedVersions served) {
        this.served = served;
    }

    /** A decoded request. */
    public record Decoded(RequestHeader header, AbstractRequest body) {

        /** Returns whether the body still refers to the frame after decoding, as record batches do. */
        public boolean retainsFrame() {
            return header.apiKey().requiresDelayedAllocation;
        }
    }

    /**
     * Returns the estimated heap that a request takes until it is answered, without decoding it. Call it before
     * {@link #decode} for every frame from a socket. Record batches do not count, because they stay in the frame.
     *
     * @param structuredBytesMax the limit for the frame without its record batches
     * @throws InvalidRequestException if the request is malformed or exceeds a limit
     */
    public static long cost(ByteBuffer frame, int structuredBytesMax) {
        ByteBuffer in = frame.slice();
        ApiKeys key = keyOf(in);
        if (key == null) {
            throw new InvalidRequestException("a request has no known API key");
        }
        DecodingCost cost = new DecodingCost(heapBytesMax(structuredBytesMax), KeyUse.of(key));
        long forwardedBytes;
        try {
            if (!add(key, in, cost)) {
                throw new InvalidRequestException("its bytes are no such request");
            }
            forwardedBytes = key == ApiKeys.ENVELOPE ? forwardedCost(frame.slice(), structuredBytesMax) : 0;
        } catch (InvalidRequestException e) {
            throw new InvalidRequestException(key + " cannot be decoded: " + e.getMessage(), e);
        }
        int structuredBytes = frame.remaining() - cost.recordBytes();
        if (structuredBytes > structuredBytesMax) {
            throw new InvalidRequestException(
                    key + " has " + structuredBytes + " bytes besides records, but the limit is " + structuredBytesMax
                            + ": send smaller requests, or raise the heap");
        }
        return cost.heapBytes() + forwardedBytes;
    }

    /** Returns the highest cost of a request. */
    public static long heapBytesMax(int structuredBytesMax) {
        return HEAP_BYTES_PER_BYTE * structuredBytesMax;
    }

    private static @Nullable ApiKeys keyOf(ByteBuffer in) {
        if (in.remaining() < 2 * Short.BYTES || !ApiKeys.hasId(in.getShort(0))) {
            return null;
        }
        ApiKeys key = ApiKeys.forId(in.getShort(0));
        return key.hasValidVersion() ? key : null;
    }

    /** The body of an unknown version is left out, because it is never decoded. */
    private static boolean add(ApiKeys key, ByteBuffer in, DecodingCost cost) {
        short version = in.getShort(Short.BYTES);
        return cost.add(RequestHeaderData.SCHEMAS[key.requestHeaderVersion(version)], in)
                && (!key.isVersionSupported(version) || cost.add(key.messageType.requestSchemas()[version], in));
    }

    /** A malformed inner request counts up to its fault. The envelope's handler answers it with an error. */
    private static long forwardedCost(ByteBuffer envelope, int structuredBytesMax) {
        if (!ApiKeys.ENVELOPE.isVersionSupported(envelope.getShort(Short.BYTES))) {
            return 0;
        }
        RequestHeader.parse(envelope);
        int size = WireType.of(Type.COMPACT_BYTES).readSize(envelope);
        ByteBuffer inner = envelope.slice(envelope.position(), size);
        ApiKeys key = keyOf(inner);
        if (key == null) {
            return 0;
        }
        DecodingCost cost = new DecodingCost(heapBytesMax(structuredBytesMax), KeyUse.of(key));
        add(key, inner, cost);
        return cost.heapBytes();
    }

    /**
     * Decodes one frame, without its size prefix. An unknown version of ApiVersions decodes to a request whose
     * {@link ApiVersionsRequest#hasUnsupportedRequestVersion} is true; answer it in version 0 (KIP-511).
     *
     * @param frame backs the record batches of the decoded request
     * @throws InvalidRequestException if the frame is not a valid request or its API key is not supported; no response
     *     is possible
     * @throws UnsupportedVersionException if the API key is supported but not in this version; no response is possible
     */
    public Decoded decode(ByteBuffer frame) {
        RequestHeader header = RequestHeader.parse(frame);
        ApiKeys key = header.apiKey();
        short version = header.apiVersion();
        if (!served.serves(key)) {
            throw new InvalidRequestException(key + " is not supported");
        }
        if (!served.serves(key, version)) {
            if (key == ApiKeys.API_VERSIONS) {
                return new Decoded(header, new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, version));
            }
            throw new UnsupportedVersionException(key + " is not supported in version " + version);
        }
        return new Decoded(header, parseBody(key, version, frame));
    }

    private static AbstractRequest parseBody(ApiKeys key, short version, ByteBuffer frame) {
        try {
            return AbstractRequest.parseRequest(key, version, new ByteBufferAccessor(frame)).request;
        } catch (RuntimeException e) {
            // Corrupt bytes make the generated readers throw many kinds of exceptions: buffer underflow, negative sizes
            // and so on.
            throw new InvalidRequestException(
                    key + " in version " + version + " cannot be decoded: " + e.getMessage(), e);
        }
    }
}
