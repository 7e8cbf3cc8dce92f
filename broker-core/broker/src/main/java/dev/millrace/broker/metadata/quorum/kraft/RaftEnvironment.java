package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.statemachine.Loop;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The ports that a {@link RaftNode} runs on.
 *
 * @param loop the quorum loop, which waits for the disk
 * @param disk metadata.log.dir
 * @param onFailure gets one line for the user when the node can't go on
 */
public record RaftEnvironment(Loop loop, Disk disk, PeerNetwork network, Random random, Consumer<String> onFailure) {}
