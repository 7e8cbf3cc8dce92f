package dev.millrace.broker.wire;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/** Encodes a client's address for an Envelope request. */
public final class AddressBytes {
    private AddressBytes() {}

    /** Returns null unless the text is a numeric IP address. */
    public static byte @Nullable [] of(String address) {
        return NetUtil.createByteArrayFromIpAddressString(address);
    }
}
