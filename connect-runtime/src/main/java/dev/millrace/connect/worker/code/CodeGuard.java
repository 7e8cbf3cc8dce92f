package dev.millrace.connect.worker.code;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether this worker accepts and runs deployed code. A client that reaches the REST API or a broker can deploy it, and
 * the code has all rights of the worker. Any thread.
 */
final class CodeGuard {

    private static final String NAME = "connect." + CodePolicy.SETTING;

    private final CodePolicy policy;
    private final List<String> listeners;
    private final Supplier<List<String>> brokers;

    /**
     * Creates a guard. An address is {@code HOST:PORT} or {@code NAME://HOST:PORT}.
     *
     * @param listeners the addresses of this process
     * @param brokers looks up the present addresses of the brokers
     */
    CodeGuard(CodePolicy policy, List<String> listeners, Supplier<List<String>> brokers) {
        this.policy = policy;
        this.listeners = listeners;
        this.brokers = brokers;
    }

    /** @throws CodeException when the worker must not take code */
    void check() {
        checkLocally();
        if (policy == CodePolicy.AUTO) {
            requireLoopback("the broker", brokers.get());
        }
    }

    /** Checks the setting and the listeners, without a request to the brokers. */
    void checkLocally() {
        if (policy == CodePolicy.NEVER) {
            throw new CodeException(
                    CodeException.Reason.FORBIDDEN,
                    "this worker takes no code of jobs, because " + NAME
                            + " is never: its operator can set it to auto or always");
        }
        if (policy == CodePolicy.AUTO) {
            requireLoopback("its listener", listeners);
        }
    }

    private static void requireLoopback(String kind, List<String> addresses) {
        for (String address : addresses) {
            if (!isLoopback(address)) {
                throw new CodeException(
                        CodeException.Reason.FORBIDDEN,
                        "this worker takes no code of jobs, because " + kind + " " + address.strip()
                                + " is not on loopback: if all clients of the workers and brokers are trusted, set "
                                + NAME + "=always on each worker");
            }
        }
    }

    private static boolean isLoopback(String address) {
        String host = address.strip().replaceFirst("^.*://", "").replaceFirst(":-?[0-9]+$", "");
        try {
            // An empty host means all interfaces to a listener, and loopback to InetAddress.
            return !host.isEmpty()
                    && Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
