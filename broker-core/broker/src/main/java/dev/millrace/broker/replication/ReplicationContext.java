package dev.millrace.broker.replication;

import dev.millrace.broker.config.ReplicationSettings;
import dev.millrace.broker.peer.BrokerChannel;
import dev.millrace.broker.quota.ReplicationThrottle;
import dev.millrace.broker.statemachine.Loop;
import java.util.function.LongSupplier;

/**
 * The services that the parts of replication share.
 *
 * @param loop owns the fetchers
 * @param throttle limits the bytes that throttled followers fetch
 */
record ReplicationContext(
        int nodeId,
        ReplicationSettings settings,
        Loop loop,
        BrokerChannel brokers,
        LongSupplier brokerEpoch,
        ReplicationThrottle throttle) {}
