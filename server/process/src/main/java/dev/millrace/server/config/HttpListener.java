package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address for HTTP. Port 0 means any free port.
 *
 * @param setting the key that has this value
 */
public record HttpListener(String setting, String host, int port, boolean https) {

    /** Replaces java.net.URI, which refuses underscores in host names. Containers often have them. */
    private static final Pattern LISTENER = Pattern.compile(
            "http(?<tls>s)?://(?<host>[^/:@\\s\\[\\]]*|\\[[^/@\\s\\[\\]]+])" + ":(?<port>[0-9]{1,5})(/.*)?");

    /** The default, which only a worker or a schema registry takes. */
    public static final int WORKER_PORT = 8083;

    private static final int PORT_MAX = 65_535;

    public HttpListener(String host, int port) {
        this(ServerConfig.HTTP_LISTENERS, host, port);
    }

    public HttpListener(String setting, String host, int port) {
        this(setting, host, port, false);
    }

    public static HttpListener parse(String listener) {
        return parse(ServerConfig.HTTP_LISTENERS, listener);
    }

    static HttpListener parse(String setting, String listener) {
        Matcher parts = LISTENER.matcher(listener.strip());
        if (!parts.matches() || Integer.parseInt(parts.group("port")) > PORT_MAX) {
            throw new UserError(
                    setting + ": '" + listener + "' is not of the form http://HOST:PORT or https://HOST:PORT");
        }
        String host = parts.group("host");
        // An empty host means all addresses, as in Kafka.
        return new HttpListener(
                setting,
                host.isEmpty() ? "0.0.0.0" : host,
                Integer.parseInt(parts.group("port")),
                parts.group("tls") != null);
    }

    public String scheme() {
        return https ? "https" : "http";
    }

    /**
     * Returns whether only programs on this machine can reach it.
     *
     * @throws UserError when the host has no known address
     */
    public boolean isLoopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new UserError(setting + ": no address is known for " + host + ": correct the host name", e);
        }
    }
}
