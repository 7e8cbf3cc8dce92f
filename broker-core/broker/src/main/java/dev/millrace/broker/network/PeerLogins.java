package dev.millrace.broker.network;

import dev.millrace.broker.sasl.NodeLogin;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.errors.NetworkException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the parts that a node's logins to one listener of other nodes share. Any thread. */
final class PeerLogins implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLogins.class);

    /** Computes the tokens, which may block. */
    final Executor threads;

    private final String listener;
    private final NodeLogin credentials;

    /** The last reason of each address that refuses this node. Callers retry many times a second, so it is logged once. */
    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    /** May block. Throws a ConfigException with a one-line message for the user. */
    PeerLogins(ListenerSettings settings, Executor threads) {
        this.threads = threads;
        this.listener = settings.name();
        this.credentials =
                NodeLogin.open(listener, settings.peerMechanismSetting(), settings.peerMechanism(), settings.configs());
    }

    String mechanism() {
        return credentials.mechanism();
    }

    PeerLogin newLogin(String host, String address, Executor loop) {
        return new PeerLogin(this, credentials.newExchange(host), address, loop);
    }

    /** Returns a network error: callers retry it, and no client mistakes it for a refusal of its own login. */
    NetworkException onRefused(String address, Throwable cause) {
        String reason = String.valueOf(cause.getMessage());
        if (!reason.equals(refusals.put(address, reason))) {
            LOG.error(
                    "This node can't log in to another; compare their SASL settings: address={}, listener={},"
                            + " mechanism={}, reason={}",
                    address,
                    listener,
                    mechanism(),
                    reason);
        }
        return new NetworkException("The login to " + address + " has failed: " + reason);
    }

    void onAccepted(String address) {
        if (refusals.remove(address) != null) {
            LOG.info("This node has logged in to another after a refusal: address={}, listener={}", address, listener);
        }
    }

    @Override
    public void close() {
        credentials.close();
    }
}
