package dev.millrace.connect.worker.code;

import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StorageLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the addresses at which clients can reach the brokers. Any thread. */
final class BrokerAddresses implements Supplier<List<String>> {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerAddresses.class);

    /** Short, because the cluster lists a dead broker for some seconds, in which its tasks start elsewhere. */
    private static final int SETTINGS_TIMEOUT_MS = 2_000;

    private static final Set<String> LISTENER_SETTINGS = Set.of("listeners", "advertised.listeners");

    private final List<String> bootstrapServers;
    private final Admin admin;

    BrokerAddresses(List<String> bootstrapServers, Admin admin) {
        this.bootstrapServers = bootstrapServers;
        this.admin = admin;
    }

    /** Returns the bootstrap and advertised addresses, and the listeners of the brokers that show their settings. */
    @Override
    public List<String> get() {
        List<String> addresses = new ArrayList<>(bootstrapServers);
        Collection<Node> nodes = new ClusterAdmin(admin, StorageLog.TIMEOUT).brokers();
        nodes.forEach(node -> addresses.add(node.host() + ":" + node.port()));
        // A broker that advertises localhost may still listen on all interfaces, as in Apache Kafka's example files.
        List<ConfigResource> brokers = nodes.stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        admin.describeConfigs(brokers, new DescribeConfigsOptions().timeoutMs(SETTINGS_TIMEOUT_MS))
                .values()
                .values()
                .forEach(settings -> addresses.addAll(listeners(settings)));
        return addresses;
    }

    private static List<String> listeners(KafkaFuture<Config> settings) {
        try {
            return Futures.get(settings, "read a broker's settings").entries().stream()
                    .filter(entry -> LISTENER_SETTINGS.contains(entry.name()))
                    .flatMap(entry -> Stream.ofNullable(entry.value()))
                    .flatMap(addresses -> Stream.of(addresses.split(",")))
                    .filter(address -> !address.isBlank())
                    .toList();
        } catch (ConnectException e) {
            LOG.info("A broker is judged by its advertised address alone: error={}", e.getMessage());
            return List.of();
        }
    }
}
