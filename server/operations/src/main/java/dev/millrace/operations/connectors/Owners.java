package dev.millrace.operations.connectors;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.task.RecordPosition;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.EachConnector;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.preview.RefusedRows;
import dev.millrace.pipeline.graph.ShortFormWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the connectors of a worker's group by their deployments. A call may wait for the brokers. Any thread. */
public final class Owners {
    private static final long AGE_MS_MAX = 10_000;

    private final ConnectWorker worker;

    /** The names of refused rows, by their sink and positions. They age with the deployments. */
    private final Map<Map.Entry<String, List<RecordPosition>>, Map<String, String>> rows = new ConcurrentHashMap<>();

    private volatile List<Deployment> deploymentsOfRows = List.of();

    public Owners(ConnectWorker worker) {
        this.worker = worker;
    }

    @SuppressWarnings("ReferenceEquality") // Each reading makes a new list.
    public List<Deployment> deployments() {
        List<Deployment> deployments = new Annotations(worker).deployments(AGE_MS_MAX);
        if (deployments != deploymentsOfRows) {
            deploymentsOfRows = deployments;
            rows.clear();
        }
        return deployments;
    }

    /** Returns the wording of each connector's messages. It adds values of rows, so apply it before messages are hidden. */
    public Map<String, ShortFormWords> wordings() {
        Map<String, String> origins = Deployment.origins(deployments());
        return EachConnector.read(worker, name -> Map.entry(name, wording(name, origins.get(name)))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private ShortFormWords wording(String connector, @Nullable String origin) {
        if (origin == null) {
            return ShortFormWords.UNCHANGED;
        }
        var refused = new RefusedRows(worker, connector);
        Map<String, String> names =
                rows.computeIfAbsent(Map.entry(connector, refused.positions()), key -> refused.names(key.getValue()));
        var end = worker.worker().plugins().ends().of(worker.config(connector));
        return new ShortFormWords(connector, origin, end.keys(), names);
    }

    /** Returns the name of the deployment of each connector that has one. */
    Map<String, String> byConnector() {
        Map<String, String> names = new HashMap<>();
        for (Deployment deployment : deployments()) {
            String name = deployment.name();
            if (name != null) {
                deployment.claims().keySet().forEach(connector -> names.put(connector, name));
            }
        }
        return names;
    }
}
