package dev.millrace.console.connectors;

import dev.millrace.connect.deploy.Deployment;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.console.cluster.shared.SharedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the deployments of a worker's group with their connectors. A call may wait for the brokers. Any thread. */
public final class Owners {

    /** Reading the owners costs a consumer and the whole history. They rarely change without a config. */
    private static final long OWNERS_AGE_MS_MAX = 10_000;

    /** A rollout stores its annotations after its configs. */
    private static final long SETTLING_MS = 3_000;

    private final ConnectWorker worker;
    private List<Deployment> deployments = List.of();
    private long planVersion = -1;
    private long changedMs;
    private long readMs;

    public Owners(ConnectWorker worker) {
        this.worker = worker;
    }

    public synchronized List<Deployment> deployments() {
        long version = worker.worker().storage().plan().image().version();
        long nowMs = SharedCluster.nowMs();
        if (version != planVersion) {
            changedMs = nowMs;
        }
        if (readMs - changedMs < SETTLING_MS || version != planVersion || nowMs - readMs >= OWNERS_AGE_MS_MAX) {
            deployments = new Annotations(worker).deployments();
            planVersion = version;
            readMs = nowMs;
        }
        return deployments;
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
