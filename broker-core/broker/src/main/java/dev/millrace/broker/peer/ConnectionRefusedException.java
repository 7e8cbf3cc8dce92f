package dev.millrace.broker.peer;

import org.apache.kafka.common.errors.NetworkException;

/** The node's machine answers, but no process listens on the port. */
public final class ConnectionRefusedException extends NetworkException {
    private static final long serialVersionUID = 1L;

    public ConnectionRefusedException(String address) {
        super("No process listens on " + address + ".");
    }
}
