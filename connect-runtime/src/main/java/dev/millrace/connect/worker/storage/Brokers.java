package dev.millrace.connect.worker.storage;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Counts the brokers that can hold the replicas of a new topic. */
public final class Brokers {
    private Brokers() {}

    /** Includes the brokers that are down, since a topic keeps its number of replicas. Apache Kafka lists those from its release 4.0 on. */
    public static Future<Integer> count(Admin admin) {
        return admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .toCompletionStage()
                .exceptionallyCompose(error -> error instanceof UnsupportedVersionException
                        ? admin.describeCluster().nodes().toCompletionStage()
                        : CompletableFuture.failedStage(error))
                .thenApply(Collection::size)
                .toCompletableFuture();
    }
}
