package dev.millrace.broker.network;

import dev.millrace.broker.request.ApiVersionsHandler;
import java.util.Map;
import org.apache.kafka.common.feature.SupportedVersionRange;

/** Features of a broker in tests that use only its network. */
public record NoFeatures() implements ApiVersionsHandler.Features {
    @Override
    public Map<String, SupportedVersionRange> supported() {
        return Map.of();
    }

    @Override
    public Map<String, Short> finalized() {
        return Map.of();
    }

    @Override
    public long epoch() {
        return -1;
    }
}
