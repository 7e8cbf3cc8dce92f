package dev.millrace.broker;

import dev.millrace.broker.request.telemetry.TelemetryReceivers.Sender;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/** Describes to a plugin the request that delivered a client's metrics. Immutable; any thread. */
record TelemetryRequestContext(Sender sender, SecurityProtocol securityProtocol) implements AuthorizableRequestContext {

    @Override
    public String listenerName() {
        return sender.peer().listener();
    }

    @Override
    public KafkaPrincipal principal() {
        return sender.peer().principal();
    }

    @Override
    public InetAddress clientAddress() {
        return sender.peer().address();
    }

    @Override
    public int requestType() {
        return sender.requestType();
    }

    @Override
    public int requestVersion() {
        return sender.requestVersion();
    }

    @Override
    public String clientId() {
        return sender.clientId();
    }

    @Override
    public int correlationId() {
        return sender.correlationId();
    }
}
