package dev.millrace.broker.config;

import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of replication between brokers.
 *
 * @param lagMsMax replica.lag.time.max.ms
 * @param waitMsMax replica.fetch.wait.max.ms
 * @param bytesMin replica.fetch.min.bytes
 * @param partitionBytesMax replica.fetch.max.bytes
 * @param responseBytesMax replica.fetch.response.max.bytes
 * @param backoffMsMax replica.fetch.backoff.ms
 * @param timeoutMs replica.socket.timeout.ms
 * @param fetchersPerLeader num.replica.fetchers
 * @param checkpointIntervalMs replica.high.watermark.checkpoint.interval.ms
 * @param followersServeConsumers whether replica.selector.class is set
 */
public record ReplicationSettings(
        long lagMsMax,
        int waitMsMax,
        int bytesMin,
        int partitionBytesMax,
        int responseBytesMax,
        int backoffMsMax,
        int timeoutMs,
        int fetchersPerLeader,
        long checkpointIntervalMs,
        boolean followersServeConsumers) {

    public static final String SELECTOR = "replica.selector.class";
    private static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    static ReplicationSettings of(BrokerProperties settings) {
        Object selector = settings.optional(SELECTOR);
        if (selector != null && !selector.equals(RACK_AWARE)) {
            throw new ConfigException(
                    SELECTOR + "=" + selector + ": expected " + RACK_AWARE + "; other selectors are not supported");
        }
        long lagMsMax = settings.longOf("replica.lag.time.max.ms");
        int waitMsMax = settings.intOf("replica.fetch.wait.max.ms");
        if (waitMsMax > lagMsMax) {
            throw new ConfigException("replica.fetch.wait.max.ms=" + waitMsMax
                    + ": expected at most replica.lag.time.max.ms=" + lagMsMax);
        }
        return new ReplicationSettings(
                lagMsMax,
                waitMsMax,
                settings.intOf("replica.fetch.min.bytes"),
                settings.intOf("replica.fetch.max.bytes"),
                settings.intOf("replica.fetch.response.max.bytes"),
                settings.intOf("replica.fetch.backoff.ms"),
                settings.intOf("replica.socket.timeout.ms"),
                Math.max(1, settings.intOf("num.replica.fetchers")),
                settings.longOf("replica.high.watermark.checkpoint.interval.ms"),
                selector != null);
    }
}
