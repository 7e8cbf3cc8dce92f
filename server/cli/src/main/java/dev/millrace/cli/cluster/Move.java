package dev.millrace.cli.cluster;

import java.util.List;

/** The change of one partition's replicas. The first replica is the preferred leader. */
record Move(String topic, int partition, List<Integer> from, List<Integer> to) {

    /** Returns the brokers that have to copy the partition. */
    List<Integer> added() {
        return to.stream().filter(broker -> !from.contains(broker)).toList();
    }
}
