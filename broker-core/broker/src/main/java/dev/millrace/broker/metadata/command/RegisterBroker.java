package dev.millrace.broker.metadata.command;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Registers a broker that has started (BrokerRegistration, key 62). The callback gets the broker epoch.
 *
 * @param incarnation random; differs for each start of the process
 */
public record RegisterBroker(
        int id,
        Uuid incarnation,
        @Nullable String rack,
        List<BrokerImage.Endpoint> endpoints,
        ResponseCallback<Long> callback)
        implements MetadataCommand {}
