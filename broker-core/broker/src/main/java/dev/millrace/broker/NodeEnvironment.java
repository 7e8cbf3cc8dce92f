package dev.millrace.broker;

import dev.millrace.broker.authorizer.NodeAuthorizer;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.security.AclApis;
import dev.millrace.broker.statemachine.Loop;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The threads, disks, randomness and authorizer that a node runs on: real ones, or those of the simulation.
 *
 * @param newLoop starts a loop with a name
 * @param logDirs one disk for each of log.dirs
 * @param onFailure gets one line for the user when the node can't go on
 * @param onWait gets the lines that tell why the node waits for its cluster
 * @param authorizer null without authorizer.class.name
 */
record NodeEnvironment(
        Function<String, Loop> newLoop,
        int partitionLoops,
        Loop metadataLoop,
        Executor diskPool,
        Disk metadataDisk,
        List<Disk> logDirs,
        Supplier<Uuid> randomIds,
        Consumer<String> onFailure,
        Consumer<String> onWait,
        @Nullable NodeAuthorizer authorizer) {

    List<ApiHandler<?, ?>> aclHandlers() {
        return AclApis.handlers(authorizer == null ? null : authorizer.plugin(), diskPool);
    }

    /** Reports the loss of the last log directory, or of the one with the metadata log. */
    void failForDirectory(String logDir, String cause) {
        onFailure.accept("log.dirs=" + logDir + ": the broker can't run without this directory (" + cause
                + "). Repair or replace its disk, then restart the broker");
    }
}
