package dev.millrace.pipeline.rollout;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.pipeline.plan.Plan;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Deploys on a held worker of this process. The code stays where it is, and the worker keeps no history. */
public final class OwnWorkerRollout {
    private OwnWorkerRollout() {}

    /**
     * Deploys the plan's topics and some of its parts, whose configs are valid. The caller releases the worker.
     *
     * @param exclusive whether to delete the worker's other connectors
     */
    public static ApplyReport apply(ConnectWorker worker, Plan plan, Set<String> parts, boolean exclusive) {
        plan.artifacts().forEach(artifact -> worker.worker().code().provide(artifact.digest(), artifact.local()));
        Set<Flag> flags = EnumSet.of(Flag.VALIDATED, Flag.NO_HISTORY);
        if (exclusive) {
            flags.add(Flag.REPLACE);
        }
        ApplyRequest all = plan.request(null, true, flags);
        List<ApplyRequest.Wanted> wanted = all.connectors().stream()
                .filter(connector -> parts.contains(connector.name()))
                .toList();
        return new Deployments(worker, InstantSource.system())
                .apply(new ApplyRequest(null, wanted, all.topics(), flags));
    }
}
