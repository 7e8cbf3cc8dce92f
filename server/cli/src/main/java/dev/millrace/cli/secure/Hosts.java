package dev.millrace.cli.secure;

import dev.millrace.server.UserError;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks host names and IP addresses, without asking a name server. */
public final class Hosts {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** A name that ends in a number is a wrong address. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,253}$)(" + LABEL + "\\.)*(?!\\d+$)" + LABEL);

    private Hosts() {}

    /**
     * Parses a node's names and addresses, separated by commas.
     *
     * @throws UserError when no certificate can have one of them
     */
    public static List<String> parse(String list) {
        List<String> hosts = Stream.of(list.split(",", -1))
                .map(host -> host.strip().toLowerCase(Locale.ROOT))
                .toList();
        for (String host : hosts) {
            if (host.matches("0\\.0\\.0\\.0|[0:]+")
                    || !(isAddress(host) || NAME.matcher(host).matches())) {
                throw new UserError("'" + host + "' is no host: expected a name such as node1.example.com, or the"
                        + " node's IP address, without a port");
            }
        }
        return hosts;
    }

    /** Adds the loopback names, by which a node reaches itself. */
    static List<String> withLoopback(List<String> hosts) {
        return Stream.concat(hosts.stream(), Stream.of("localhost", "127.0.0.1"))
                .distinct()
                .toList();
    }

    public static boolean isAddress(String host) {
        return IPV4.matcher(host).matches() || (host.contains(":") && isIpv6(host));
    }

    private static boolean isIpv6(String host) {
        try {
            // In brackets, the text is only parsed.
            return host.matches("[0-9a-fA-F:.]+") && InetAddress.getByName("[" + host + "]") != null;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    public static boolean isLoopback(String host) {
        return host.equals("localhost") || host.equals("::1") || (host.startsWith("127.") && isAddress(host));
    }

    public static String withPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
