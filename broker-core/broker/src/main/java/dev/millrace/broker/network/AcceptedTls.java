package dev.millrace.broker.network;

import dev.millrace.broker.audit.AuditLog;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.tls.TlsHandler;
import dev.millrace.rows.Causes;
import io.netty.channel.Channel;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.jspecify.annotations.Nullable;

/** Ties the TLS of a client's connection to the listener's limits, the memory budgets and the logs. Connection's loop only. */
final class AcceptedTls implements TlsHandler.Owner {

    /** The chunk of a connection when the memory for responses is used up. */
    static final int CHUNK_BYTES_MIN = 2 << 10;

    private final ListenerTls listener;
    private final Connection connection;
    private final FrameReader frames;
    private final Connections all;
    private boolean needsCertificate;
    private boolean isHandshaking;
    private boolean established;

    AcceptedTls(ListenerTls listener, Channel channel, Connection connection, FrameReader frames, Connections all) {
        this.listener = listener;
        this.connection = connection;
        this.frames = frames;
        this.all = all;
        channel.closeFuture().addListener(closed -> endHandshake());
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public SSLEngine onHandshake() throws SSLException {
        listener.beginHandshake();
        isHandshaking = true;
        SSLEngine engine =
                listener.certificates().newEngine(host(), connection.peer().port());
        needsCertificate = engine.getNeedClientAuth();
        return engine;
    }

    private String host() {
        return connection.peer().address().getHostAddress();
    }

    private void endHandshake() {
        if (isHandshaking) {
            isHandshaking = false;
            listener.endHandshake();
        }
    }

    @Override
    public void onEstablished(SSLSession session) throws SSLException {
        endHandshake();
        try {
            X509Certificate certificate = certificateOf(session);
            if (certificate != null) {
                // The engine checks nothing when it resumes a session.
                certificate.checkValidity();
            } else if (needsCertificate) {
                throw new CertificateException("the client has no certificate");
            }
            ListenerSettings settings = listener.settings();
            if (!settings.usesSasl()) {
                connection.identify(settings.principalOf(
                        new SslAuthenticationContext(session, connection.peer().address(), settings.name())));
            }
        } catch (CertificateException | KafkaException e) {
            throw new SSLException(e.getMessage(), new CertificateException(e));
        }
        established = true;
    }

    private static @Nullable X509Certificate certificateOf(SSLSession session) {
        try {
            return (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    @Override
    public void onFailed(SSLException cause) {
        if (isAboutCertificate(cause)) {
            AuditLog.refused(
                    AuditLog.Kind.LOGIN,
                    "user",
                    null,
                    "from",
                    host(),
                    "listener",
                    listener.settings().name(),
                    "reason",
                    ListenerTls.reasonOf(cause));
            connection.close();
        } else {
            connection.closeFor(
                    (established ? "TLS failed: " : "TLS handshake failed: ") + ListenerTls.reasonOf(cause));
        }
    }

    private static boolean isAboutCertificate(SSLException failure) {
        // The JDK has no type for a missing certificate.
        return Causes.include(failure, CertificateException.class)
                || String.valueOf(failure.getMessage()).contains("Empty client certificate chain");
    }

    @Override
    public void onHeld(int bytes) {
        frames.setBytesEncrypted(bytes);
    }

    @Override
    public void onUnsent(int change) {
        all.unsentResponses().change(change);
        connection.onActive();
    }

    @Override
    public int chunkBytesMax() {
        return Math.max(CHUNK_BYTES_MIN, all.unsentResponses().copiedBytesMax());
    }
}
