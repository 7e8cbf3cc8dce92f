package dev.millrace.broker.wire;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The supported API keys and their versions: every stable version in kafka-clients, for the keys that have a handler.
 * Clients use every version that is advertised here. Immutable. Any thread.
 */
public final class SupportedVersions {

    private static final boolean UNSTABLE_TOO = false;

    private final Set<ApiKeys> keys;
    private final Predicate<ApiKeys> advertised;

    /** @param advertised selects the keys to list in ApiVersions responses */
    public SupportedVersions(Collection<ApiKeys> keys, Predicate<ApiKeys> advertised) {
        this.advertised = advertised;
        this.keys = keys.isEmpty() ? EnumSet.noneOf(ApiKeys.class) : EnumSet.copyOf(keys);
    }

    public boolean serves(ApiKeys key) {
        return keys.contains(key);
    }

    public boolean serves(ApiKeys key, short version) {
        // isVersionEnabled accepts every version of ApiVersions, so the version must also pass isVersionSupported.
        return serves(key) && key.isVersionSupported(version) && key.isVersionEnabled(version, UNSTABLE_TOO);
    }

    /**
     * Returns the version ranges for the ApiVersions response (key 18). The range of Produce starts at 0, although
     * versions below 3 are rejected: librdkafka takes any other start for a broker without compression (KAFKA-18659).
     */
    public ApiVersionCollection advertised() {
        ApiVersionCollection ranges = new ApiVersionCollection();
        for (ApiKeys key : keys) {
            if (!advertised.test(key)) {
                continue;
            }
            key.toApiVersionForApiResponse(UNSTABLE_TOO, ListenerType.BROKER).ifPresent(ranges::add);
        }
        return ranges;
    }
}
