package dev.millrace.broker.request.controller;

import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.quorum.kraft.ControllerHost;
import dev.millrace.broker.metadata.quorum.kraft.ImageLoader;
import dev.millrace.broker.metadata.quorum.kraft.RaftNode;
import dev.millrace.broker.quota.ClientQuotas;
import java.util.function.IntConsumer;

/**
 * The services behind the controller listener.
 *
 * @param quotas limit the partitions that clients create and delete (KIP-599)
 * @param onHeartbeat gets the id of each broker that sends one
 */
public record ControllerContext(
        RaftNode raft,
        ControllerHost host,
        ImageLoader images,
        ControllerSettings settings,
        PartitionAdmission admission,
        ClientQuotas quotas,
        IntConsumer onHeartbeat) {}
