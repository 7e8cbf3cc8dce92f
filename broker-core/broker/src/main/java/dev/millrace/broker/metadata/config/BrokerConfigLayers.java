package dev.millrace.broker.metadata.config;

import dev.millrace.broker.metadata.config.ConfigValue.Source;
import dev.millrace.broker.metadata.image.ClusterImage;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The configs of one broker, one layer per source. Immutable; any thread.
 *
 * @param dynamic configs set on this broker at runtime
 * @param dynamicDefault configs set on all brokers at runtime
 * @param fixed configs from the configuration file
 */
public record BrokerConfigLayers(
        Map<String, String> dynamic, Map<String, String> dynamicDefault, Map<String, String> fixed) {

    /** Throttles moves of partitions between log.dirs (KIP-113). It can be set at runtime only. */
    public static final String MOVE_BYTES_PER_SECOND = "replica.alter.log.dirs.io.max.bytes.per.second";

    /** Returns the layers of broker {@code nodeId} in the given image. */
    public static BrokerConfigLayers of(ClusterImage image, int nodeId, Map<String, String> fixed) {
        return new BrokerConfigLayers(
                image.configs(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(nodeId))),
                image.configs(new ConfigResource(ConfigResource.Type.BROKER, "")),
                fixed);
    }

    /** Returns a limit in bytes per second that can be set at runtime only; {@link Long#MAX_VALUE} if it is not set. */
    public long rateLimit(String name) {
        String value = dynamic.getOrDefault(name, dynamicDefault.get(name));
        return value == null ? Long.MAX_VALUE : Long.parseLong(value.strip());
    }

    /** Returns a config from the first layer that has it; null if none has. */
    public @Nullable String value(String name) {
        return dynamic.getOrDefault(name, dynamicDefault.getOrDefault(name, fixed.get(name)));
    }

    /** The configs of one source. */
    public record Layer(Source source, Map<String, String> configs) {}

    /** Returns the layers, the one with the highest precedence first. */
    public List<Layer> inOrder() {
        return List.of(
                new Layer(Source.DYNAMIC_BROKER_CONFIG, dynamic),
                new Layer(Source.DYNAMIC_DEFAULT_BROKER_CONFIG, dynamicDefault),
                new Layer(Source.STATIC_BROKER_CONFIG, fixed));
    }
}
