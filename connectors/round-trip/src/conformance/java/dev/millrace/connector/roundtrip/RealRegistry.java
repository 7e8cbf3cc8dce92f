package dev.millrace.connector.roundtrip;

import dev.millrace.schemas.registry.SchemaRegistry;
import dev.millrace.schemas.registry.log.InMemoryLog;
import io.undertow.Undertow;
import java.net.InetSocketAddress;
import org.xnio.Options;

/** The schema registry with its log in memory. It starts at its first use, and ends with the JVM. */
final class RealRegistry {

    private static final String URL = start();

    private RealRegistry() {}

    static String url() {
        return URL;
    }

    private static String start() {
        Undertow server = Undertow.builder()
                .addHttpListener(0, "127.0.0.1")
                .setWorkerOption(Options.THREAD_DAEMON, true)
                .setHandler(new SchemaRegistry(new InMemoryLog()).handler())
                .build();
        server.start();
        return "http://127.0.0.1:"
                + ((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort();
    }
}
