package dev.millrace.cli.run;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a run step by step: shows its progress and warnings, finds its end, and checks its books. Not thread-safe. */
final class RunWatch {

    private static final Logger LOG = LoggerFactory.getLogger(RunWatch.class);

    /** A shorter run has its warnings in the summary only. */
    private static final long WARNINGS_AFTER_MS = 20_000;

    private final List<Subscriber> subscribers;
    private final Backlog backlog;
    private final EndOfInput end;
    private final EndSchedule schedule = new EndSchedule();
    private final Runnable commitJobs;
    private final Console console;
    private final List<LiveView> views;
    private final long startedMs;
    private final Set<String> shownWarnings = new HashSet<>();
    private boolean topicsChecked;

    /**
     * Creates a watch.
     *
     * @param commitJobs has the jobs of this process commit; the end is found by their committed offsets
     */
    RunWatch(
            List<Subscriber> subscribers,
            Backlog backlog,
            EndOfInput end,
            Runnable commitJobs,
            Console console,
            List<LiveView> views,
            long startedMs) {
        this.subscribers = subscribers;
        this.backlog = backlog;
        this.end = end;
        this.commitJobs = commitJobs;
        this.console = console;
        this.views = views;
        this.startedMs = startedMs;
    }

    void show(Progress progress, long nowMs) {
        List<Account> accounts = progress.accounts();
        Map<String, Long> written = RunReport.byName(accounts, Account.Kind.SINK, Account::written);
        views.forEach(view -> view.lines(written, nowMs).forEach(console::line));
        if (nowMs - startedMs >= WARNINGS_AFTER_MS) {
            accounts.forEach(part -> part.warnings().forEach(warning -> warn(part.name() + ": " + warning)));
        }
        console.progress(progress.line((nowMs - startedMs) / 1000.0), nowMs);
    }

    /** Warns once of the misspelt topics of a run that has no end at which to check them. */
    void warnOfMissingTopics(Progress progress, long nowMs) throws InterruptedException {
        if (topicsChecked || nowMs - startedMs < WARNINGS_AFTER_MS) {
            return;
        }
        topicsChecked = true;
        try {
            new Audit(subscribers, progress)
                    .missingTopics(backlog.list(topic -> false).names()).stream()
                            .filter(Finding::fails)
                            .forEach(finding -> warn(finding.text()));
        } catch (RetriableException e) {
            LOG.warn("The topics of sinks and jobs are not checked: error={}", e.toString());
        }
    }

    private void warn(String warning) {
        if (shownWarnings.add(warning)) {
            console.line("warning: " + warning);
        }
    }

    /**
     * Returns the findings of the last checks once all input is processed.
     *
     * @param inputHasEnded whether the sources have no more records
     */
    Optional<List<Finding>> finish(Progress progress, boolean inputHasEnded, long nowMs) throws InterruptedException {
        if (!inputHasEnded) {
            schedule.notYet();
            end.notYet();
            return Optional.empty();
        }
        if (!schedule.isDue(progress.accounts(), progress.isBusy(), nowMs)) {
            return Optional.empty();
        }
        commitJobs.run();
        return end.reached(progress, schedule.sourcesAreQuiet(nowMs), nowMs)
                .map(last -> new Audit(subscribers, progress).all(last, backlog::isCompacted));
    }
}
