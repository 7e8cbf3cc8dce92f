package dev.millrace.broker.network.tls;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Passes the result of a TLS handshake to the handlers behind it. */
public final class TlsSessions {

    static final AttributeKey<SSLSession> KEY = AttributeKey.valueOf(TlsSessions.class, "session");

    private TlsSessions() {}

    /** Returns null without TLS, and before the first plain bytes. */
    public static @Nullable SSLSession of(Channel channel) {
        return channel.attr(KEY).get();
    }
}
