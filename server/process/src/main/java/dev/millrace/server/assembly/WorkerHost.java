package dev.millrace.server.assembly;

import dev.millrace.server.config.HttpListener;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Chooses the host in a worker's id, which has to differ between the machines of a group. */
final class WorkerHost {
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.[\\d.]+|\\[::1])(:.*)?");
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "[::]");

    private WorkerHost() {}

    static String of(HttpListener listener, String bootstrapServers) {
        String host = listener.host();
        boolean ambiguous = WILDCARDS.contains(host)
                || (LOOPBACK.matcher(host).matches()
                        && !LOOPBACK.matcher(bootstrapServers).matches());
        try {
            return ambiguous ? InetAddress.getLocalHost().getHostName() : host;
        } catch (UnknownHostException e) {
            LoggerFactory.getLogger(WorkerHost.class)
                    .warn(
                            "This machine's name is unknown: set connect.rest.advertised.host.name for several workers. error={}",
                            e.getMessage());
            return host;
        }
    }
}
