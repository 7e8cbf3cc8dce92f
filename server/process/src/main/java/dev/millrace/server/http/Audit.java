package dev.millrace.server.http;

import dev.millrace.broker.audit.AuditLog;
import io.undertow.server.HttpServerExchange;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Writes refused HTTP requests to the audit log. Any thread. */
public final class Audit {

    private Audit() {}

    public static void login(HttpServerExchange exchange, @Nullable String user, String reason) {
        write(AuditLog.Kind.LOGIN, exchange, user, reason);
    }

    public static void route(HttpServerExchange exchange, @Nullable KafkaPrincipal user, String reason) {
        write(AuditLog.Kind.HTTP, exchange, user == null ? null : user.toString(), reason);
    }

    static void handshake(InetAddress from) {
        AuditLog.refused(
                AuditLog.Kind.LOGIN,
                "from",
                from.getHostAddress(),
                "listener",
                "HTTPS",
                "reason",
                "the TLS handshake failed");
    }

    /** Leaves out the query, where a client may have put a secret. */
    private static void write(AuditLog.Kind kind, HttpServerExchange exchange, @Nullable String user, String reason) {
        AuditLog.refused(
                kind,
                "user",
                user,
                "from",
                exchange.getSourceAddress().getAddress().getHostAddress(),
                "route",
                exchange.getRequestMethod() + " " + exchange.getRequestPath(),
                "reason",
                reason);
    }
}
