package dev.millrace.pipeline.operate.rewind;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.SourceReload;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.deployment.Footprints;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Trait;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The share of a source in a rewind.
 *
 * @param emptied the topics that begin again
 * @param resent the topics of a mirror that stay, and get all their rows again
 * @param offsets selects the source partitions of both
 */
public record SourceReset(
        DeployedPart source,
        Set<String> emptied,
        Set<String> resent,
        Predicate<Map<String, ? extends @Nullable Object>> offsets) {

    /** Returns why a source does not have its rows any more; null if it has. */
    public static @Nullable String obstacle(ConnectWorker worker, Map<String, String> config) {
        SourceEnd end = worker.worker().plugins().source(config);
        return end.traits(config).contains(Trait.STORED) && !Footprints.usesOtherBrokers(config)
                ? end.obstacleToReload(config).orElse(null)
                : "that needs one of Millrace's sources for files, tables or indexes, on the workers' brokers: use millrace offsets reset";
    }

    /** The source is stopped. */
    void apply(ConnectWorker worker) {

        new SourceReload(worker, source.connector(), source.config(), offsets).begin();
        if (!resent.isEmpty()) {
            worker.alterOffsets(
                    source.connector(),
                    new ConnectorOffsets(resent.stream()
                            .map(topic -> new ConnectorOffsets.Entry(
                                    new HashMap<>(Mirror.resendPartition(topic)), new HashMap<>(Map.of("due", true))))
                            .toList()));
        }
    }

    boolean isRead(ConnectWorker worker) {
        Set<Map<String, String>> requests =
                resent.stream().map(Mirror::resendPartition).collect(Collectors.toSet());
        return !worker.worker().startOrder().isBehind(source.connector())
                && worker.offsets(source.connector()).offsets().stream()
                        .noneMatch(entry -> requests.contains(entry.partition())
                                && !Map.of().equals(entry.offset()));
    }
}
