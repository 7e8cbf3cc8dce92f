package dev.millrace.kafkatests;

import dev.millrace.broker.Broker;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.metadata.bootstrap.BootstrapDirectory;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.server.ProcessRole;
import org.apache.kafka.server.ServerSocketFactory;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.fault.FaultHandler;
import scala.Option;

/** Runs a Millrace node on the settings and the formatted directories of a Kafka server. Any thread. */
final class StandInNode {

    private final CompletableFuture<BootstrapMetadata> bootstrap = new CompletableFuture<>();
    private volatile NodeSettings settings;
    private volatile NodeInternals internals;
    private volatile boolean running;

    /** Sets a controller's first records. Tests ask for the next release's metadata.version, which Millrace lacks. */
    void bootstrapWith(BootstrapMetadata wanted) {
        bootstrap.complete(BootstrapMetadata.fromRecords(
                wanted.records().stream().map(StandInNode::released).toList(), wanted.source()));
    }

    private static ApiMessageAndVersion released(ApiMessageAndVersion record) {
        short levelMax = MetadataVersion.LATEST_PRODUCTION.featureLevel();
        return record.message() instanceof FeatureLevelRecord feature
                        && feature.name().equals(MetadataVersion.FEATURE_NAME)
                        && feature.featureLevel() > levelMax
                ? new ApiMessageAndVersion(feature.duplicate().setFeatureLevel(levelMax), record.version())
                : record;
    }

    synchronized void start(SharedServer shared) throws IOException {
        if (running) {
            return;
        }
        if (settings == null) {
            settings = new NodeSettings(shared);
            shared.brokerConfig().dynamicConfig().initialize(Option.empty());
            hideUnstableVersions(shared.brokerConfig());
        }
        boolean asCluster = false;
        if (shared.brokerConfig().processRoles().contains(ProcessRole.ControllerRole)) {
            BootstrapMetadata first = bootstrap.join();
            new BootstrapDirectory(shared.brokerConfig().metadataLogDir()).writeBinaryFile(first);
            // A standalone node always begins with the highest levels, and opens no controller listener.
            asCluster = hasOlderFeatures(first) || hasOtherBrokers(shared);
        }
        for (Path marker : kafkaMarkers()) {
            if (!Files.deleteIfExists(marker)) {
                Files.deleteIfExists(marker.resolveSibling(".millrace-broker-epoch"));
            }
        }
        Broker broker = settings.start(asCluster);
        FaultHandler faults = shared.faultHandlerFactory().build("Millrace", true, () -> {});
        broker.failure().thenAccept(faults::handleFault);
        internals = new NodeInternals(broker);
        running = true;
    }

    /** Tests read this setting to choose the versions of their requests. Millrace has only the released ones. */
    private static void hideUnstableVersions(KafkaConfig config) {
        try {
            Field enabled = KafkaConfig.class.getDeclaredField("unstableApiVersionsEnabled");
            enabled.setAccessible(true);
            enabled.set(config, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("KafkaConfig has changed: update this class", e);
        }
    }

    /** The settings of a combined node don't show them, but KafkaClusterTestKit has their directories beside its own. */
    private static boolean hasOtherBrokers(SharedServer shared) {
        File cluster = new File(shared.brokerConfig().metadataLogDir()).getParentFile();
        return cluster.list((parent, name) -> name.startsWith("broker_")).length > 0;
    }

    private static boolean hasOlderFeatures(BootstrapMetadata first) {
        return ClusterFeatures.all().stream()
                .filter(feature -> !feature.name().equals(ClusterFeatures.KRAFT_VERSION))
                .anyMatch(feature -> first.featureLevel(feature.name()) < feature.maxLevel());
    }

    synchronized void stop() throws IOException {
        if (running) {
            running = false;
            internals.broker().close();
            for (Path marker : kafkaMarkers()) {
                Files.writeString(marker, "");
            }
        }
    }

    /** Tests delete these files of a stopped broker to make its shutdown count as unclean. They exist only between two starts. */
    private List<Path> kafkaMarkers() {
        return internals == null || internals.partitions() == null
                ? List.of()
                : internals.partitions().logDirs().stream()
                        .map(Path::of)
                        .filter(Files::isDirectory)
                        .map(dir -> dir.resolve(".kafka_cleanshutdown"))
                        .toList();
    }

    /** Waits for Netty's shared thread, which outlives a node by a second. Tests with KafkaClusterTestKit look for leaks. */
    void awaitThreads(SharedServer shared) throws InterruptedException {
        if (internals != null && shared.socketFactory() != ServerSocketFactory.INSTANCE) {
            GlobalEventExecutor.INSTANCE.awaitInactivity(10, TimeUnit.SECONDS);
        }
    }

    boolean isRunning() {
        return running;
    }

    int port(String listener) {
        return settings.port(listener);
    }

    /** Returns the parts of the latest start. */
    NodeInternals internals() {
        return internals;
    }
}
