package dev.millrace.broker.metrics;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;

/** Reports the series of a controller. Only the active one reports on partitions, so that sums are not multiplied. */
public final class ControllerSeries {

    private ControllerSeries() {}

    /** A standalone node is its own controller, and holds no elections. */
    public static void reportStandalone(Partitions partitions, MetricSink sink) {
        active(true, sink);
        offline(partitions.all().stream().filter(Partition::hasFailed).count(), sink);
    }

    public static void report(boolean active, ClusterImage image, long uncleanElections, MetricSink sink) {
        active(active, sink);
        sink.counter(
                        "kafka_controller_controllerstats_uncleanleaderelections_total",
                        "Leaders that this controller has elected although they may lack records.")
                .add(uncleanElections);
        if (active) {
            offline(
                    image.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .filter(partition -> partition.leader() == PartitionImage.NO_LEADER)
                            .count(),
                    sink);
            sink.gauge("kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are not live.")
                    .add(image.brokers().stream().filter(BrokerImage::isFenced).count());
        }
    }

    private static void active(boolean active, MetricSink sink) {
        sink.gauge("kafka_controller_kafkacontroller_activecontrollercount", "1 on the active controller.")
                .add(active ? 1 : 0);
    }

    private static void offline(long partitions, MetricSink sink) {
        sink.gauge("kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.")
                .add(partitions);
    }
}
