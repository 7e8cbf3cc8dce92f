package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AllowedHostsTest {

    private static AllowedHosts hosts(String... settings) {
        Map<String, String> all = new HashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        var config = ServerConfig.of(all, Map.of());
        return AllowedHosts.of(config, HttpListener.parse(config.httpListeners()));
    }

    private static void assertAllowed(AllowedHosts hosts, String... names) {
        assertThat(names).allSatisfy(name -> assertThat(hosts.allowsHost(name)).isTrue());
    }

    private static void assertRefused(AllowedHosts hosts, String... names) {
        assertThat(names).allSatisfy(name -> assertThat(hosts.allowsHost(name)).isFalse());
    }

    @Test
    void addresses_and_localhost_are_names_of_every_server() {
        assertAllowed(
                hosts(),
                "127.0.0.1:8083",
                "192.168.1.7",
                "[::1]:8083",
                "[fe80::1]",
                "localhost:8083",
                "LOCALHOST.",
                "web.localhost:1");
    }

    @Test
    void a_server_on_loopback_has_no_other_name() {
        assertRefused(
                hosts(),
                "evil.example",
                "127.0.0.1.evil.example:8083",
                "localhost.evil.example",
                "connect:8083",
                "",
                "a:b:c");
    }

    @Test
    void a_server_for_a_network_has_the_names_that_only_a_private_network_can_give() {
        AllowedHosts hosts = hosts("http.listeners", "http://0.0.0.0:8083");
        assertAllowed(hosts, "connect:8083", "connect.kafka.svc.cluster.local", "host.docker.internal:8083");
        assertRefused(hosts, "evil.example:8083", "connect.example.com");
    }

    @Test
    void a_server_for_a_network_has_the_name_of_its_machine() throws UnknownHostException {
        assertAllowed(
                hosts("http.listeners", "http://0.0.0.0:8083"),
                InetAddress.getLocalHost().getHostName() + ":8083");
    }

    @Test
    void the_names_that_a_server_tells_its_clients_are_its_own() {
        AllowedHosts hosts = hosts(
                "advertised.listeners", "PLAINTEXT://kafka.example.com:9092,OUTSIDE://Node1.example.com:9093",
                "connect.rest.advertised.host.name", "connect.example.com");
        assertAllowed(hosts, "kafka.example.com:8083", "node1.example.com", "connect.example.com:8083");
        assertRefused(hosts, "example.com");
    }

    @Test
    void more_names_are_configured() {
        AllowedHosts hosts = hosts("http.allowed.hosts", "Connect.example.com , proxy.example.com");
        assertAllowed(hosts, "connect.example.com:8083", "proxy.example.com");
        assertRefused(hosts, "www.example.com");
        assertAllowed(hosts("http.allowed.hosts", "https://connect.example.com:8083"), "connect.example.com");
        assertAllowed(hosts("http.allowed.hosts", "*"), "www.example.com");
    }

    @Test
    void a_page_may_call_the_server_that_it_comes_from() {
        AllowedHosts hosts = hosts();
        assertThat(hosts.allowsOrigin("http://localhost:8083", "localhost:8083"))
                .isTrue();
        assertThat(hosts.allowsOrigin("https://Connect.example.com", "connect.example.com"))
                .isTrue();
        assertThat(hosts.allowsOrigin("http://localhost:3000", "localhost:8083"))
                .isFalse();
        assertThat(hosts.allowsOrigin("http://evil.example", "localhost:8083")).isFalse();
        assertThat(hosts.allowsOrigin("null", "localhost:8083")).isFalse();
    }

    @Test
    void pages_of_configured_hosts_may_call_from_any_port() {
        AllowedHosts hosts = hosts("http.allowed.hosts", "localhost");
        assertThat(hosts.allowsOrigin("http://localhost:3000", "127.0.0.1:8083"))
                .isTrue();
        assertThat(hosts.allowsOrigin("http://evil.example", "127.0.0.1:8083")).isFalse();
    }
}
