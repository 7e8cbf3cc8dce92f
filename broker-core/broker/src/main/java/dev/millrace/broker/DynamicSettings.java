package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.log.file.DescriptorLimit;
import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.network.NetworkServer;
import dev.millrace.broker.partition.CleanerSettings;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.thread.DiskPool;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies dynamic settings (KIP-226) to the network, the quotas, the disk pool, the log cleaner and moves between log
 * directories. Partitions and coordinators read theirs from the image themselves. Metadata loop only.
 */
final class DynamicSettings implements ImageSubscriber {

    private static final Logger LOG = LoggerFactory.getLogger(DynamicSettings.class);
    private static final String CLEANER_PREFIX = "log.cleaner.";

    private final BrokerConfig config;
    private final NetworkServer network;
    private final ClientQuotas quotas;
    private final Partitions partitions;
    private final DiskPool diskPool;

    DynamicSettings(
            BrokerConfig config, NetworkServer network, ClientQuotas quotas, Partitions partitions, DiskPool diskPool) {
        this.config = config;
        this.network = network;
        this.quotas = quotas;
        this.partitions = partitions;
        this.diskPool = diskPool;
    }

    @Override
    public void onImage(ImageChange change, Runnable ready) {
        ClusterImage image = change.after();
        quotas.set(image.clients().quotas());
        if (change.brokerConfigsChanged()) {
            BrokerConfigLayers layers = BrokerConfigLayers.of(image, config.nodeId(), config.configured());
            network.limitConnections(NetworkSettings.dynamicLimits(config.settings(), config.listeners(), layers)
                    .atMost(DescriptorLimit.OF_PROCESS.connections()));
            partitions.moves().limit(layers.rateLimit(BrokerConfigLayers.MOVE_BYTES_PER_SECOND));
            diskPool.resize(diskThreads(layers));
            try {
                partitions.clean(cleaner(layers));
            } catch (ConfigException e) {
                // Settings for one broker and for all brokers can be valid alone and contradict each other together.
                LOG.warn("ignoring invalid dynamic settings of the log cleaner error={}", e.getMessage());
            }
        }
        ready.run();
    }

    private int diskThreads(BrokerConfigLayers layers) {
        String perDirectory = layers.value(BrokerConfig.DISK_THREADS);
        return perDirectory == null
                ? config.diskThreads()
                : Integer.parseInt(perDirectory.strip()) * config.logDirs().size();
    }

    private CleanerSettings cleaner(BrokerConfigLayers layers) {
        Map<String, String> merged = new HashMap<>(config.settings().effective());
        for (Map<String, String> layer : List.of(layers.dynamicDefault(), layers.dynamic())) {
            layer.forEach((name, value) -> {
                if (name.startsWith(CLEANER_PREFIX)) {
                    merged.put(name, value);
                }
            });
        }
        return StorageSettings.cleaner(new BrokerProperties(merged, BrokerConfig.defaults()));
    }
}
