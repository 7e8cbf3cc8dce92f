package dev.millrace.connect.worker.code;

import dev.millrace.rows.contract.problem.Code;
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
    private static final String ALLOW = "set " + NAME + "=always on each worker";

    private final CodePolicy policy;
    private final Exposure exposure;
    private final Supplier<List<String>> brokers;

    /** @param brokers looks up the present addresses of the brokers */
    CodeGuard(CodePolicy policy, Exposure exposure, Supplier<List<String>> brokers) {
        this.policy = policy;
        this.exposure = exposure;
        this.brokers = brokers;
    }

    /** @throws CodeException when the worker must not take code */
    void check() {
        checkLocally();
        if (policy == CodePolicy.AUTO) {
            requireLoopback("the broker", brokers.get());
        }
    }

    /** Checks the setting and this process, without a request to the brokers. */
    void checkLocally() {
        if (policy == CodePolicy.NEVER) {
            throw refusal(NAME + " is never", "its operator can set it to auto or always");
        }
        if (policy == CodePolicy.AUTO) {
            requireLoopback("its listener", exposure.listeners());
            if (exposure.toWebPages()) {
                throw refusal("http.allowed.hosts lets any web page call it", "replace * by names, or " + ALLOW);
            }
        }
    }

    private static void requireLoopback(String kind, List<String> addresses) {
        for (String address : addresses) {
            if (!isLoopback(address)) {
                throw refusal(
                        kind + " " + address.strip() + " is not on loopback",
                        "if all clients of the workers and brokers are trusted, " + ALLOW);
            }
        }
    }

    private static CodeException refusal(String cause, String remedy) {
        var refusal = new CodeException(403, "the worker takes no code of jobs, because " + cause + ": " + remedy);
        refusal.initCause(Code.ACCESS_DENIED.error("{}", refusal.getMessage()));
        return refusal;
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
