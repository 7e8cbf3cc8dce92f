package dev.millrace.pipeline.operate.verify;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.DeadLetter;
import dev.millrace.connect.worker.deadletter.DeadLetterRequests;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the reasons why a job's result is wrong although it follows from the job's topics. One thread. */
final class JobGaps {
    private final ConnectWorker worker;
    private final DeployedPipeline pipeline;
    private final Map<String, List<String>> found = new HashMap<>();

    JobGaps(ConnectWorker worker, DeployedPipeline pipeline) {
        this.worker = worker;
        this.pipeline = pipeline;
    }

    List<String> of(DeployedPart job) {
        return found.computeIfAbsent(job.connector(), first -> find(job));
    }

    private List<String> find(DeployedPart job) {
        List<String> gaps = new ArrayList<>();
        String name = job.connector();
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

    static long pendingLetters(ConnectWorker worker, DeployedPart part) {
        return DeadLetterSettings.topicOf(part.config()).isEmpty()
                ? 0
                : new DeadLetterRequests(worker)
                        .list(part.connector(), false, 1, null)
                        .counts()
                        .getOrDefault(DeadLetter.State.PENDING, 0L);
    }
}
