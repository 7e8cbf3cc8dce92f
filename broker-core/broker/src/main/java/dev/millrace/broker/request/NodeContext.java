package dev.millrace.broker.request;

import dev.millrace.broker.metadata.image.ClusterImage;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * The part of a {@link BrokerContext} that a controller has too.
 *
 * @param configs all configs from the configuration file, by Kafka's name
 */
public record NodeContext(int nodeId, Supplier<ClusterImage> image, Map<String, String> configs, Loggers loggers) {

    /** @throws InvalidRequestException when the resource name is not the id of this node */
    public void requireThisNode(String name) {
        int id;
        try {
            id = Integer.parseInt(name);
        } catch (NumberFormatException e) {
            throw new InvalidRequestException("Broker id must be an integer, but it is: " + name, e);
        }
        if (id != nodeId) {
            throw new InvalidRequestException("This is broker " + nodeId + ", not " + name + ".");
        }
    }
}
