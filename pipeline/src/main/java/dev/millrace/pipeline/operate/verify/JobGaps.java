package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.plan.Suspended;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.deadletter.DeadLetterRequests;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.pipeline.operate.await.PartWatch;
import dev.millrace.streams.evolution.StateOutline;
import dev.millrace.streams.evolution.TopicRole;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the reasons why a job's result may be wrong or outdated, although its target equals the job's topics. One thread. */
final class JobGaps {
    private final OperationContext context;
    private final ConnectWorker worker;
    private final DeployedPipeline pipeline;
    private final Map<String, List<String>> found = new HashMap<>();

    JobGaps(OperationContext context, DeployedPipeline pipeline) {
        this.context = context;
        this.worker = context.worker();
        this.pipeline = pipeline;
    }

    List<String> of(DeployedPart job) {
        return found.computeIfAbsent(job.connector(), first -> find(job));
    }

    private List<String> find(DeployedPart job) {
        List<String> gaps = new ArrayList<>();
        String name = job.connector();
        Suspended mark = worker.worker().storage().plan().image().suspended().get(name);
        String standstill = context.isLive() ? new PartWatch(context).standstill(name) : "not running";
        if (mark != null) {
            gaps.add(name + " is " + mark.reason());
        } else if (standstill != null && hasBacklog(job)) {
            gaps.add(name + " is " + standstill + ", and has records yet to read: let it catch up, then verify again");
        }
        for (String topic : job.wiring().inputs()) {
            if (pipeline.all().stream()
                    .anyMatch(part ->
                            part.writes(topic) && worker.worker().startOrder().lacksTable(part.connector(), topic))) {
                gaps.add(name + " reads " + topic + ", whose table is gone: restore it, or change the job");
            }
        }
        long pending = pendingLetters(worker, job);
        if (pending > 0) {
            gaps.add(name + " has set " + Plural.of(pending, "row")
                    + " aside: correct the cause and recompute it, or discard its dead letters");
        }
        return gaps;
    }

    /** Looks only at the inputs in which a halted job has commits, since its group has none for a global table. */
    private boolean hasBacklog(DeployedPart job) {
        String group = Objects.requireNonNull(job.group());
        Set<String> committed = worker.worker().cluster().committedTopics(group);
        var topology = worker.worker().cluster().partitions(StateOutline.topicOf(group)::equals);
        try (var reader = worker.worker().committedReader()) {
            // The job records its internal topics when it starts. Commits in any others are from an earlier topology.
            Set<String> inputs = new HashSet<>(job.wiring().inputs());
            for (byte[] roles : reader.newestValues(topology).values()) {
                TopicRole.decode(new String(roles, StandardCharsets.UTF_8)).forEach(role -> inputs.add(role.topic()));
            }
            inputs.retainAll(committed.isEmpty() ? job.wiring().inputs() : committed);
            return !new PartWatch(context).backlog(job, inputs::contains).isEmpty(reader);
        }
    }

    static long pendingLetters(ConnectWorker worker, DeployedPart part) {
        return DeadLetterSettings.topicOf(part.config()).isEmpty()
                ? 0
                : new DeadLetterRequests(worker)
                        .list(part.connector(), false, 1, null)
                        .counts()
                        .getOrDefault(DeadLetter.State.PENDING, 0L);
    }
}
