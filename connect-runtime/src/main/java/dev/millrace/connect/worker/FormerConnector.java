package dev.millrace.connect.worker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Removes the offsets of a connector that is stopped or deleted. Each method can be repeated. Any thread. */
public final class FormerConnector {

    private FormerConnector() {}

    /** Removes what a database keeps for a mirror, and returns a line for each thing that is dropped or kept. */
    public static List<String> releaseSource(ConnectWorker worker, String name, Map<String, String> config) {
        List<String> results = new ArrayList<>();
        MirrorRelease.release(worker, name, config, results::add).ifPresent(failure -> {
            throw new ConnectException(failure);
        });
        return results;
    }

    /** Call {@link #releaseSource} first, since the offsets name a mirror's slot. */
    public static void resetSource(ConnectWorker worker, String name, Map<String, String> config) {
        worker.worker().offsetRequests().reset(name, config);
    }

    /** Ends the transactions that killed tasks have left open. Only an existing source tells their number. */
    public static void fenceSource(ConnectWorker worker, String name) {
        worker.worker().offsetRequests().lastOfSource(name, worker.config(name));
    }

    /** Removes the offsets that a sink keeps in its target. */
    public static void resetTarget(ConnectWorker worker, Map<String, String> config, Collection<String> topics) {
        Map<TopicPartition, @Nullable Long> removed = new HashMap<>();
        worker.worker().cluster().partitions(topics).forEach(partition -> removed.put(partition, null));
        worker.worker().offsetRequests().alterInTarget(config, removed);
    }
}
