package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.deployment.Deployments;
import java.time.InstantSource;
import java.util.List;

/** The routes behind declarative deployment. */
final class DeployResources {
    private DeployResources() {}

    static List<Object> of(ConnectWorker worker) {
        return List.of(
                new DeployResource(worker, new Deployments(worker, InstantSource.system())),
                new AnnotationsResource(new Annotations(worker)),
                new CodeResource(worker));
    }
}
