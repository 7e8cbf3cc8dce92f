package dev.millrace.pipeline.verdict;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the checks of this worker's connectors among their findings, if they fail or have no result yet. One thread. */
final class CheckWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckWatch.class);

    /** A recomputation deletes the topic for a moment. */
    private static final int FAILURES_MAX = 5;

    private final ConnectWorker worker;
    private final ActivityStore activities;

    /** A recomputation changes the plan of its job, so its new topic gets a new reader. */
    private final Map<ConnectorPlan, CheckResults> followed = new HashMap<>();

    /** By connector. A check that has failed goes on failing while its job is recomputed, until it has a new result. */
    private final Map<String, List<Problem>> lastFailed = new HashMap<>();

    private final Map<String, Integer> failures = new HashMap<>();

    CheckWatch(ConnectWorker worker) {
        this.worker = worker;
        this.activities = worker.worker().storage().activities();
    }

    void look() {
        Map<String, ConnectorPlan> plans =
                worker.worker().storage().plan().image().connectors();
        lastFailed.keySet().retainAll(plans.keySet());
        List<ConnectorPlan> own = plans.values().stream()
                .filter(plan ->
                        !ChecksQuery.namesIn(plan.config()).isEmpty() && activities.isOwn(WorkId.of(plan.name())))
                .toList();
        for (ConnectorPlan plan : List.copyOf(followed.keySet())) {
            if (!own.contains(plan)) {
                Objects.requireNonNull(followed.remove(plan)).close();
                activities.onFindings(plan.name(), Code.FAILED_CHECK, List.of());
                activities.onFindings(plan.name(), Code.UNVERIFIED, List.of());
            }
        }
        own.forEach(this::look);
    }

    private void look(ConnectorPlan plan) {
        try {
            CheckResults results = followed.computeIfAbsent(plan, first -> new CheckResults(worker, plan.config()));
            List<Problem> failed = new ArrayList<>(results.failures());
            List<Problem> pending = results.pending();
            lastFailed.getOrDefault(plan.name(), List.of()).stream()
                    .filter(last -> pending.stream().anyMatch(check -> Objects.equals(check.subject(), last.subject())))
                    .forEach(failed::add);
            lastFailed.put(plan.name(), failed);
            activities.onFindings(plan.name(), Code.FAILED_CHECK, failed);
            activities.onFindings(plan.name(), Code.UNVERIFIED, pending);
            failures.remove(plan.name());
        } catch (RuntimeException e) {
            if (failures.merge(plan.name(), 1, Integer::sum) == FAILURES_MAX) {
                LOG.warn(
                        "The results of checks are not read, will try again: connector={} error={}",
                        plan.name(),
                        e.toString());
                activities.onFindings(
                        plan.name(),
                        Code.FAILED_CHECK,
                        List.of(Code.FAILED_CHECK.of("The results of the checks can't be read; see the worker's log")));
            }
        }
    }

    @Override
    public void close() {
        followed.values().forEach(CheckResults::close);
    }
}
